//go:build !lean

package main

import (
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

func TestFlagsOfFocusedSweeps(t *testing.T) {
	for _, c := range []struct {
		flags  sweepFlags
		names  []string
		themes []string
		want   string // in the error
	}{
		{flags: sweepFlags{focused: true}, themes: search.Themes()},
		{flags: sweepFlags{themes: []string{"map", "rooms"}}, themes: []string{"map", "rooms"}},
		{flags: sweepFlags{themes: []string{"room"}}, want: "did you mean rooms"},
		{flags: sweepFlags{focused: true, generator: 5}, want: "needs generator 6 or later"},
		{flags: sweepFlags{focused: true, nodes: 20}, want: "2 to 6 hosts"},
		{flags: sweepFlags{focused: true}, names: []string{"calm-day"}, want: "remove the flag or the names"},
	} {
		o, _, err := c.flags.options(io.Discard, c.names)
		switch {
		case c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)):
			t.Errorf("want an error with %q, got %v", c.want, err)
		case c.want == "" && (err != nil || o.Generator != search.NewestGenerator || !slices.Equal(o.Themes, c.themes)):
			t.Errorf("want the newest generator with %v, got %d with %v (%v)", c.themes, o.Generator, o.Themes, err)
		}
	}
}

func TestRecipeWithoutGeneratorKeepsItsMeaning(t *testing.T) {
	for recipe, want := range map[string]int{"17+203": 0, "map.3": 6} {
		flags := sweepFlags{only: recipe}
		o, _, err := flags.options(io.Discard, nil)
		if err != nil || o.Generator != want {
			t.Errorf("%s: want generator %d, got %d (%v)", recipe, want, o.Generator, err)
		}
	}
}

func TestSummaryCountsFocusedRunsApart(t *testing.T) {
	s := search.SweepSummary{
		Runs: 8, Tally: map[results.Outcome]int{results.Pass: 7, results.Invalid: 1},
		Focused: search.RunTally{Runs: 7, Tally: map[results.Outcome]int{results.Pass: 6, results.Invalid: 1}, Took: time.Second},
		Broad:   search.RunTally{Runs: 1, Tally: map[results.Outcome]int{results.Pass: 1}, Took: 3 * time.Second},
	}
	var out strings.Builder
	f := sweepFlags{out: t.TempDir()}
	err := f.finish(&printer{Writer: &out}, s, nil)
	for _, want := range []string{"focused 7 runs: 6 pass, 1 invalid; 25 % of", "broad   1 run: 1 pass; 75 % of"} {
		if err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("want %q, got (%v):\n%s", want, err, &out)
		}
	}
}
