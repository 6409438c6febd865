// Package browsertest runs the page in Chromium against lgos-sim live on loopback. It has only tests. Each runs a script of
// testdata with playwright-core, on the harness in testdata/harness.mjs.
//
// TestScreens runs axe-core on each screen. SCREENSHOTS=FOLDER saves what the users see.
package browsertest
