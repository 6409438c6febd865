//go:build !lean

package main

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

func TestUnreachedListsMostlySkippedProperties(t *testing.T) {
	var f sweepFlags
	f.out = t.TempDir()
	err := f.reportReach(newPrinter(io.Discard), &search.SweepSummary{Cases: search.CaseTally{
		"a/checked": {Checked: 1},
		"a/excused": {Checked: 1, Skipped: map[string]int{"down": 1, "frozen": 2}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(filepath.Join(f.out, unreachedName))
	const want = "mostly skipped\ta/excused\t75.0 %: 1 checked, 3 skipped (frozen: 2; down: 1)\n"
	if err != nil || string(got) != want {
		t.Errorf("got %q (%v), want %q", got, err, want)
	}
}
