// Package realism compares the simulator's WebRTC model with real stacks (NET-4). Its tests make the same call over
// the same links in the simulator and with pion or Chromium, and print both results with -v. It contains only tests, so that no
// program links pion.
package realism
