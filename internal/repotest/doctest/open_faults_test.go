package doctest

import (
	"path/filepath"
	"slices"
	"testing"
)

// TestOpenFaultsAreListed compares the manual's table of open faults with the failing plans, in both directions.
func TestOpenFaultsAreListed(t *testing.T) {
	const (
		page   = "docs/lgos/open-faults.md"
		folder = "scenarios/testdata/failing-plans"
	)
	files, err := filepath.Glob(filepath.Join(checkout(t), folder, "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var stored, listed []string
	for _, file := range files {
		stored = append(stored, filepath.Base(file))
	}
	for _, row := range tableUnder(t, page, "The faults") {
		plan := row[len(row)-1]
		listed = append(listed, plan)
		if plan != "none" && !slices.Contains(stored, plan) {
			t.Errorf("%s names the plan %q, which is not in %s: remove the row if the fault is fixed", page, plan, folder)
		}
	}
	for _, plan := range stored {
		if !slices.Contains(listed, plan) {
			t.Errorf("%s/%s has no row in %s: add its symptom and conditions", folder, plan, page)
		}
	}
}
