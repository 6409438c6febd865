package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

func TestSweepVerdictFitsOnAScreen(t *testing.T) {
	const screenLines, goals = 24, 500
	for _, runs := range []int{1, search.EnoughRuns} { // from the second on, the goals are required
		s := search.SweepSummary{Key: search.SweepKey{Names: []string{"drawn"}}, Runs: runs, Tally: map[results.Outcome]int{results.Pass: runs}}
		for i := range goals {
			s.Moments = append(s.Moments, search.Moment{Name: fmt.Sprint("goal ", i), Seen: i % 2})
		}
		for _, verbose := range []bool{false, true} {
			var out strings.Builder
			f := sweepFlags{out: t.TempDir()}
			err := f.finish(&printer{Writer: &out, verbose: verbose}, s, nil)
			fits := strings.Count(out.String(), "\n") <= screenLines
			if fits == verbose || (err == nil) != (runs == 1) {
				t.Errorf("%d runs, verbose %v: %v\n%s", runs, verbose, err, &out)
			}
			if n := strings.Count(contentOf(t, filepath.Join(f.out, unreachedName)), "coverage goals\t"); n != goals/2 {
				t.Errorf("want %d goals in %s, got %d", goals/2, unreachedName, n)
			}
		}
	}
}

func TestOnlyNamesItsGenerator(t *testing.T) {
	out := t.TempDir()
	o := search.SweepOptions{Swarm: search.Swarm{Seed: 1, Generator: 3}, Out: out, For: 1} // it leaves a history, and starts no run
	_, err := search.Sweep(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		flags sweepFlags
		want  string
		warns bool
	}{
		{sweepFlags{seed: 1, out: out}, "of generator 1, the default with --only", true},
		{sweepFlags{seed: 1, out: out, generator: 2}, "for that run, add --generator 3", true},
		{sweepFlags{seed: 1, out: out, generator: 3}, "recipe 0 of generator 3", false},
		{sweepFlags{seed: 2, out: out}, "of generator 1", false},
		{sweepFlags{seed: 1, out: t.TempDir()}, "of generator 1", false},
	} {
		var text strings.Builder
		c.flags.sayGenerator(newPrinter(&text), search.Recipe{0})
		if got := unwrapped(text.String()); !strings.Contains(got, c.want) || strings.Contains(got, "warning") != c.warns {
			t.Errorf("want %q, with a warning %v, got: %s", c.want, c.warns, got)
		}
	}
}

// TestFindingNamesItsGenerator checks the first line of a finding and its command.
func TestFindingNamesItsGenerator(t *testing.T) {
	for _, c := range []struct {
		generator int
		names     []string
		want      string
	}{
		{1, nil, "--generator 1 --only 17+203"},
		{search.NewestGenerator, nil, fmt.Sprintf("--generator %d --only 17+203", search.NewestGenerator)},
		{0, []string{"calm-day"}, "--only 17+203"}, // named scenarios refuse --generator
	} {
		var out strings.Builder
		f := sweepFlags{seed: 1, generator: c.generator}
		f.printFinding(newPrinter(&out), search.SweepRun{Recipe: search.Recipe{17, 203}, Nodes: 8, Outcome: results.Fail}, c.names)
		wantAll(t, out.String(), "nodes 8  "+c.want+"\n", "--seed 1 "+c.want+"\n")
	}
}

func TestSummaryNamesBehavioursAndWhatIsUnreached(t *testing.T) {
	s := search.SweepSummary{Runs: 1, Features: 40, Tally: map[results.Outcome]int{results.Pass: 1}}
	s.Reach = []search.Reach{{What: search.ReachOfPairs, Total: 2, Never: []string{"a + b"}}}
	var out strings.Builder
	f := sweepFlags{out: t.TempDir()}
	err := f.finish(newPrinter(&out), s, nil)
	if err != nil {
		t.Fatal(err)
	}
	wantAll(t, out.String(), "search  40 behaviours,", "1 of 2 pairs of features; unreached: a + b\n", "\nunreached "+filepath.Join(f.out, unreachedName))
}
