package search

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// sweepOrigin is what gives a recipe its meaning.
type sweepOrigin struct {
	seed      uint64
	generator int
}

func (s *schedule) ownSweep() sweepOrigin { return sweepOrigin{s.swarm.Seed, s.swarm.Generator} }

// runCost estimates the CPU time of a run in microseconds, from counts that are the same on every machine. Among generated runs an
// event costs more with each host, since the checkers compare the hosts, and larger runs have more state.
func runCost(events uint64, hosts int) float64 {
	const setup, eventAlone, mostHosts = 5000, 5, 32
	return float64(setup + events*uint64(eventAlone+min(hosts, mostHosts)))
}

// schedule chooses the runs of a directed search.
type schedule struct {
	swarm   Swarm
	differs []bool    // by block: to run it is to behave otherwise than the old node
	runs    []int     // by block: the runs that have reached it
	weights []float64 // by block: see attention

	sources []*runSource
	spent   float64 // the cost of the runs that it has learned from
	learned int     // those runs
	divided int     // the value of learned when the shares were set

	suggested []indexedRun  // by the corpus, and not yet made
	corpus    []*reachIndex // those that the search reads, or the one that it continues
	indexed   []indexedRun  // the runs for the corpus, if the search fills one
}

func (d *Director) newSchedule() *schedule {
	s := &schedule{swarm: d.o.Swarm, differs: differingBlocks(&d.change), runs: make([]int, len(d.ran)), sources: d.newSources()}
	s.corpus = d.readCorpus()
	s.suggested = d.suggestions(s.corpus)
	if s.sources[0].name == broadRuns {
		s.sources[0].next = firstUnindexed(s.corpus, s.ownSweep())
	}
	s.divide()
	return s
}

// differingBlocks marks the probes of differences. In a function that has none, as a new one or one that has lost a call, any changed
// statement may behave otherwise, and so is marked.
func differingBlocks(c *change.Change) []bool {
	compared := c.ComparedFunctions()
	differs := make([]bool, len(c.Blocks))
	for i, b := range c.Blocks {
		differs[i] = b.Kind == change.Difference || !compared[b.Function]
	}
	return differs
}

// learn gives a run's source its cost and achievements. A run that has failed or was cut short is not for the corpus.
func (s *schedule) learn(t *directedTrial, outcome results.Outcome) {
	r, source := t.result, t.source
	cost := runCost(r.Record.Events, r.Record.Nodes)
	source.runs++
	source.cost += cost
	s.spent += cost
	s.charge(&t.bill, cost)
	for _, reach := range r.Reached {
		s.runs[reach.Block]++
		source.gains[reach.Block] += gainOf(reach.Steps)
	}
	source.traits.learn(t.traits, r.Reached)
	if outcome != results.Fail && outcome != results.Unknown && len(r.Functions) > 0 {
		s.indexed = append(s.indexed, indexedRun{Recipe: t.Recipe[0], Events: r.Record.Events, Reached: r.Functions})
	}
	s.learned++
	if s.learned > s.divided+s.divided/32 { // a large change has too many blocks to do that for every run
		s.divided = s.learned
		s.divide()
	}
}

// choose returns run n, from the source whose turn it is.
func (s *schedule) choose(n int) (t *directedTrial) {
	dice := s.swarm.streamFor("directed", n)
	source := s.mostDue()
	switch {
	case source.owner.IsScenario:
		t = s.builtIn(source)
	case source.name == broadRuns:
		t = s.broad(dice, source)
	default:
		t = s.focused(dice, source)
	}
	t.Number, t.bill = n, s.newBill(source)
	s.charge(&t.bill, source.meanCost())
	return t
}

// profileOf returns the traits of the runs with which a source has achieved most for some block, which it chooses by the weights.
func (s *schedule) profileOf(dice stream, source *runSource) profile {
	block, found := pickByWeight(dice.Rand, len(s.weights), func(block int) float64 { return s.weights[block] * min(source.gains[block], 1) })
	if !found {
		return nil
	}
	return source.traits.profileFor(block, source.gains[block])
}

// broad returns a new run that is not focused. One in four is undirected. The others are the corpus's suggestions, or resemble the
// broad runs that have reached a block.
func (s *schedule) broad(dice stream, source *runSource) *directedTrial {
	like := s.profileOf(dice, source)
	choice := dice.IntN(4)
	if len(s.suggested) > 0 && (choice >= 2 || choice == 1 && len(like) == 0) {
		run := s.suggested[0]
		s.suggested = s.suggested[1:]
		return s.generate(run.sweep, Recipe{run.Recipe})
	}
	alternatives := []Recipe{{source.next}}
	explores := choice == 0 || choice == 3 && slices.Contains(s.runs, 0) // a block that no run has reached may need other runs
	for k := 1; k < broadAlternatives && !explores && len(like) > 0; k++ {
		alternatives = append(alternatives, Recipe{source.next + k*alternativeStride})
	}
	source.next++
	return s.generate(s.ownSweep(), s.swarm.mostSimilar(alternatives, like))
}

// focused returns a new run of a theme. Two in three resemble those of its runs that have achieved most for some block.
func (s *schedule) focused(dice stream, source *runSource) *directedTrial {
	like, count := s.profileOf(dice, source), 1
	if len(like) > 0 && dice.IntN(3) > 0 {
		count = focusedAlternatives
	}
	var alternatives []Recipe
	for range count {
		alternatives = append(alternatives, FocusedRecipe(source.name, source.next))
		source.next++
	}
	return s.generate(s.ownSweep(), s.swarm.mostSimilar(alternatives, like))
}

// generate returns the run that a sweep makes for a recipe. That sweep may have another seed and generator, as one of the corpus.
func (s *schedule) generate(sweep sweepOrigin, r Recipe) *directedTrial {
	w := s.swarm
	w.Seed, w.Generator = sweep.seed, sweep.generator
	name := fmt.Sprintf("recipe %s of seed %d and generator %d", r, w.Seed, w.Generator)
	return &directedTrial{Name: name, SweepSeed: w.Seed, Generator: w.Generator, Recipe: r, swarm: w, recipe: r}
}

// builtIn returns a run of a built-in scenario with a new seed, at its test size unless the search sets one.
func (s *schedule) builtIn(source *runSource) *directedTrial {
	w := s.swarm
	w.Bases, w.Nodes = []func() (scenarios.Scenario, error){source.owner.Read}, cmp.Or(w.Nodes, source.owner.TestSize().Nodes)
	source.next++
	return &directedTrial{Name: source.name, Scenario: source.owner.Name, swarm: w, recipe: Recipe{source.next}}
}

// pickByWeight samples one of 0..n-1, unless all weights are 0.
func pickByWeight(r *rand.Rand, n int, weight func(int) float64) (picked int, found bool) {
	total := 0.0
	for i := range n {
		w := weight(i)
		total += w
		if w > 0 && r.Float64()*total < w {
			picked, found = i, true
		}
	}
	return picked, found
}
