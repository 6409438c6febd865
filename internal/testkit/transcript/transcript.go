// Package transcript runs the tests whose scripts and expected output stand together in a file, in the format of datadriven.
// That output changes with the node's timing, so make transcripts rewrites all of it.
package transcript

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// Run plays each command of a transcript, and compares the result with the stored one. If they differ, it says how to rewrite the file.
func Run(t *testing.T, path string, play func(*testing.T, *datadriven.TestData) string) {
	t.Helper()
	isStale := false
	defer func() {
		if isStale && t.Failed() {
			t.Logf("%s is stale: if the new output is right, run make transcripts, and review the diff", path)
		}
	}()
	datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
		got := play(t, d)
		isStale = !t.Failed() && strings.TrimSuffix(got, "\n") != strings.TrimSuffix(d.Expected, "\n")
		return got
	})
}
