// Package pagetest runs the browser tests of the harness's pages. A test's script imports page.mjs of this folder, which opens
// a page in Chromium and checks what every page must keep: no external request, no console error, and no serious finding of axe-core.
package pagetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

const advice = "run scripts/setup.sh, or do without it: BROWSER=off"

// Require skips the test if BROWSER=off is set, and fails it if a tool is missing. Run calls it; call it first in a test whose
// pages are costly to make.
func Require(t testing.TB) {
	t.Helper()
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: the page is not opened in Chromium")
	}
	for _, tool := range []string{"node", "chromium"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Fatalf("%s is missing: %s", tool, advice)
		}
	}
	for _, library := range []string{"playwright-core", "axe-core"} {
		if _, err := os.Stat(filepath.Join(root(t), "third_party", library, "package.json")); err != nil {
			t.Fatalf("%s is missing: %s (%v)", library, advice, err)
		}
	}
}

// Run runs a script with Node.js, and fails the test unless the script exits with 0. It returns what the script printed.
func Run(t testing.TB, script string, args ...string) string {
	t.Helper()
	Require(t)
	// Go's test cache notices a change only in the files that the test itself has looked at.
	beside, err := filepath.Glob(filepath.Join(filepath.Dir(script), "*.mjs"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range append(beside, script, filepath.Join(root(t), "internal", "testkit", "pagetest", "page.mjs")) {
		if _, err := os.Stat(file); err != nil {
			t.Fatal(err)
		}
	}
	out, err := exec.Command("node", append([]string{script}, args...)...).CombinedOutput()
	if err != nil {
		t.Fatalf("node %s: %v\n%s", script, err, out)
	}
	return string(out)
}

// root returns the repository's folder, in or below which a test runs.
func root(t testing.TB) string {
	t.Helper()
	start, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for folder := start; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, "internal", "testkit", "pagetest")); err == nil {
			return folder
		}
	}
	t.Fatalf("%s is outside the repository: call pagetest before the test changes its folder", start)
	return ""
}
