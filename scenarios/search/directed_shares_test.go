package search

import (
	"math"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/owners"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// The blocks of the change in timeShares.
const (
	statementBlock = iota
	differenceBlock
)

// timeShares makes a schedule choose runs that are not made, and returns each source's part of the time. reaches
// gets the source and the number of its run.
func timeShares(reaches func(source string, n int) []int) map[string]float64 {
	return timeSharesIn("", 1500, reaches)
}

// timeSharesIn is timeShares for a change in a file, which may have owners.
func timeSharesIn(file string, runs int, reaches func(source string, n int) []int) map[string]float64 {
	c := &change.Change{Blocks: []change.Block{statementBlock: {Kind: change.Reach, File: file}, differenceBlock: {Kind: change.Difference}}}
	s := newDirector(DirectedOptions{Swarm: Swarm{Seed: 1, Generator: NewestGenerator}}, c).newSchedule()
	for range runs {
		source := s.mostDue()
		t := &directedTrial{bill: s.newBill(source), result: &probed.Result{Record: &results.Record{Events: 5_000, Nodes: 4}}}
		if source.name == broadRuns {
			t.result.Record = &results.Record{Events: 40_000, Nodes: 10}
		}
		for _, block := range reaches(source.name, source.runs) {
			t.result.Reached = append(t.result.Reached, probed.Reach{Block: block})
		}
		s.learn(t, results.Pass)
	}
	shares := map[string]float64{}
	for _, x := range s.sources {
		shares[x.name] = x.cost / s.spent
	}
	return shares
}

// TestOwnersGoFirstAndKeepHalf has differences that only another theme makes, in every run.
func TestOwnersGoFirstAndKeepHalf(t *testing.T) {
	const file, distraction = "node/crdt/tree.go", "editor"
	ofOwners := func(runs int) (sum, distracted float64) {
		shares := timeSharesIn(file, runs, func(source string, _ int) []int {
			if source == distraction {
				return []int{statementBlock, differenceBlock}
			}
			return nil
		})
		for _, o := range owners.Of(file) {
			sum += shares[strings.TrimPrefix(o.String(), "theme ")]
		}
		return sum, shares[distraction]
	}
	if first, _ := ofOwners(50); first < 0.999 {
		t.Errorf("the owners have %.2f of the first runs' time", first)
	}
	if later, distracted := ofOwners(1500); later < 0.5 || later > 0.6 || distracted < 0.2 {
		t.Errorf("the owners have %.2f of the time, and the theme with differences %.2f", later, distracted)
	}
}

func TestTimeIsDividedByThePriorsWhileNothingIsReached(t *testing.T) {
	shares := timeShares(func(string, int) []int { return nil })
	for _, theme := range Themes() {
		if want := 0.5 / float64(len(Themes())); math.Abs(shares[theme]-want) > want/5 {
			t.Errorf("%s has %.3f of the time, want %.3f", theme, shares[theme], want)
		}
	}
	if math.Abs(shares[broadRuns]-0.5) > 0.02 {
		t.Errorf("the shares are %v", shares)
	}
}

func TestDifferencesComeBeforeReach(t *testing.T) {
	often, rarely, onlyReaches, never := Themes()[0], Themes()[1], Themes()[2], Themes()[3]
	shares := timeShares(func(source string, n int) []int {
		switch {
		case source == often && n%2 == 0, source == rarely && n%8 == 0:
			return []int{statementBlock, differenceBlock}
		case source == onlyReaches:
			return []int{statementBlock}
		}
		return nil
	})
	inOrder := shares[often] > 2*shares[rarely] && shares[rarely] > shares[onlyReaches] && shares[onlyReaches] > 4*shares[never]
	keepsExploring := shares[never] > 0.05/float64(len(Themes())) && shares[broadRuns] > 0.07
	if !inOrder || !keepsExploring {
		t.Errorf("the shares are %v", shares)
	}
}

func TestBroadRunsGetTheTimeIfOnlyTheyMakeADifference(t *testing.T) {
	shares := timeShares(func(source string, n int) []int {
		if source == broadRuns && n%5 == 0 {
			return []int{statementBlock, differenceBlock}
		}
		return []int{statementBlock}
	})
	if themes := 1 - shares[broadRuns]; shares[broadRuns] < 1.3*themes {
		t.Errorf("the broad runs have %.2f of the time, and the themes %.2f", shares[broadRuns], themes)
	}
}

func TestOneLuckyRunDoesNotDecideForGood(t *testing.T) {
	lucky := Themes()[0]
	shares := timeShares(func(source string, n int) []int {
		if source == lucky && n == 0 {
			return []int{differenceBlock}
		}
		return nil
	})
	if shares[lucky] < 2*shares[Themes()[1]] || shares[lucky] > 0.15 {
		t.Errorf("the theme has %.2f of the time, and another %.3f", shares[lucky], shares[Themes()[1]])
	}
}
