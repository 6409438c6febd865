package search

import (
	"fmt"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestExcusesAreRankedByRunsWithACheapExample(t *testing.T) {
	excused := func(property, excuse string, n int) results.Property {
		return results.Property{ID: property, Checked: 1, Excused: []results.ExcusedCases{{Excuse: excuse, Count: n}}}
	}
	var tally ExcuseTally
	add := func(number int, outcome results.Outcome, events uint64, properties ...results.Property) {
		cases := CasesOf(&results.Record{Verdicts: []results.Verdict{{Properties: properties}}})
		tally.add(&SweepRun{Recipe: Recipe{number}, Outcome: outcome, Events: events, Cases: cases})
	}
	waived := excused("c", "needless", 1)
	waived.Waived = "it would not fail anyway"
	add(0, results.Fail, 1, excused("a", "usual", 1), excused("b", "rare", 99), waived)
	add(1, results.Pass, 30, excused("a", "usual", 1), excused("b", "usual", 2))
	add(2, results.Pass, 10, excused("a", "usual", 1))
	add(3, results.Pass, 20, excused("a", "usual", 1))
	var got []string
	for _, use := range tally.ByFrequency() {
		got = append(got, fmt.Sprintf("%s: %d in %d, as in %s", use.ID, use.Cases, use.Runs, use.Example))
	}
	if want := []string{"usual: 6 in 4, as in 2", "rare: 99 in 1, as in 0"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
