//go:build !lean

package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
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

func TestLongSweepNamesEveryUndecidedProperty(t *testing.T) {
	f := sweepFlags{out: t.TempDir()}
	reach := []search.Reach{{What: search.ReachOfProperties, Total: 9, Never: []string{"a/1", "a/2", "a/3", "a/4"}}}
	for runs, want := range map[int]bool{longSweep - 1: false, longSweep: true} {
		var text strings.Builder
		err := f.reportReach(newPrinter(&text), &search.SweepSummary{Runs: runs, Reach: reach})
		if err != nil || strings.Contains(text.String(), "a/4") != want {
			t.Errorf("after %d runs (%v):\n%s", runs, err, &text)
		}
	}
}
