package search

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// subject is a run that a directed search may vary.
type subject struct {
	name     string
	scenario string // as in DirectedRun
	plan     []byte
	depth    int // the number of variations that led to it

	// What it was planned from. It has neither if it is a regression plan, or a variation of a plan.
	sweepSeed uint64
	recipe    Recipe
	written   func() (scenarios.Scenario, scenarios.Settings, error) // each call returns an independent value

	traits  []string       // of its scenario, if that was generated
	reached []probed.Reach // sorted by block
	events  uint64
	varied  int // how often it has been chosen
}

func (x *subject) learn(r *probed.Result) {
	x.plan, x.reached, x.events = r.Plan, r.Reached, r.Record.Events
}

// reachOf returns how a run has reached a block, if it has.
func reachOf(reached []probed.Reach, block int) (probed.Reach, bool) {
	i, found := slices.BinarySearchFunc(reached, block, func(r probed.Reach, block int) int { return r.Block - block })
	if !found {
		return probed.Reach{}, false
	}
	return reached[i], true
}

// runCost estimates the cost of a run from its events, which unlike its time are the same on every machine.
func runCost(events uint64) float64 {
	const setupEvents = 5000 // as costly as planning a run and checking its end
	return float64(events + setupEvents)
}

// price is the cost of varying a run again. It rises with each variation, so that the cheapest does not get them all.
func (x *subject) price() float64 { return runCost(x.events) * float64((1+x.varied)*(1+x.depth)) }

const (
	maxSubjects = 64 // of one block
	maxDepth    = 3  // of a run that is varied further

	// The shares of new generated runs, for a rare block and for one that all new runs reach. They differ more than variations do.
	rareShare, commonShare = 0.6, 0.75
)

// schedule chooses the runs of a directed search.
type schedule struct {
	swarm     Swarm
	subjects  [][]*subject  // by block
	runs      []int         // by block: the runs that have reached it
	newRuns   traitCounts   // the runs so far that are no variations
	reaching  []traitCounts // by block: those of them that have reached it
	suggested []indexedRun  // by the corpus, and not yet made
	generated int           // the recipe of the next new run
	corpus    []*reachIndex // those that the search reads, or the one that it continues
	indexed   []indexedRun  // the runs for the corpus, if the search fills one
}

func (d *Director) newSchedule() *schedule {
	s := &schedule{swarm: d.o.Swarm, subjects: make([][]*subject, len(d.ran)), runs: make([]int, len(d.ran))}
	s.reaching = make([]traitCounts, len(d.ran))
	s.corpus = d.readCorpus()
	s.suggested, s.generated = d.suggestions(s.corpus), firstUnindexed(s.corpus, d.o.Seed)
	slices.SortStableFunc(d.given, func(a, b *subject) int { return cmp.Or(cmp.Compare(a.name, b.name), slices.Compare(a.plan, b.plan)) })
	for _, x := range d.given {
		s.count(x)
		s.add(x)
	}
	return s
}

func (s *schedule) count(x *subject) {
	for _, r := range x.reached {
		s.runs[r.Block]++
	}
}

// add makes a run a subject of the blocks that it reaches. Each keeps its cheapest.
func (s *schedule) add(x *subject) {
	for _, r := range x.reached {
		list := append(s.subjects[r.Block], x)
		if len(list) > maxSubjects {
			slices.SortStableFunc(list, func(a, b *subject) int { return cmp.Compare(a.price(), b.price()) })
			list = slices.Delete(list, maxSubjects, len(list))
		}
		s.subjects[r.Block] = list
	}
}

// learn takes the result of a run. One that has failed or was cut short is not varied.
func (s *schedule) learn(t *directedTrial, outcome results.Outcome) {
	x := t.subject
	x.learn(t.result)
	s.count(x)
	if t.parent == nil {
		s.newRuns.add(x.traits)
		for _, r := range x.reached {
			s.reaching[r.Block].add(x.traits)
		}
	}
	x.traits = nil
	if outcome == results.Fail || outcome == results.Unknown {
		return
	}
	if x.depth <= maxDepth {
		s.add(x)
	}
	if len(t.result.Functions) > 0 {
		s.indexed = append(s.indexed, indexedRun{Recipe: x.recipe[0], Events: x.events, Reached: t.result.Functions})
	}
}

// choose returns run n. It favours the blocks that the fewest runs have reached, and the cheap runs among those.
func (s *schedule) choose(n int) *directedTrial {
	dice := s.swarm.streamFor("directed", n)
	block, found := pickByWeight(dice.Rand, len(s.runs), func(block int) float64 {
		if len(s.subjects[block]) == 0 {
			return 0
		}
		runs := float64(s.runs[block])
		return 1 / (runs * runs)
	})
	if !found {
		return s.fresh(dice, nil)
	}
	if dice.Float64() < s.freshShare(block) {
		return s.fresh(dice, profileOf(s.reaching[block], s.newRuns))
	}
	list := s.subjects[block]
	i, _ := pickByWeight(dice.Rand, len(list), func(i int) float64 { return 1 / list[i].price() })
	parent := list[i]
	parent.varied++
	reach, _ := reachOf(parent.reached, block)
	t := s.vary(dice, n, parent, reach.Moments)
	t.parent, t.target = parent, block
	t.subject.scenario, t.subject.depth = parent.scenario, parent.depth+1
	return t
}

// freshShare returns how often a new run takes the place of a variation for a block.
func (s *schedule) freshShare(block int) float64 {
	return max(rareShare, commonShare*float64(s.reaching[block].runs)/float64(s.newRuns.runs+1))
}

// fresh returns a generated run that is no variation. One in four is undirected. The others are the corpus's suggestions, or resemble
// the runs that have reached a block.
func (s *schedule) fresh(dice stream, like profile) *directedTrial {
	choice := dice.IntN(4)
	if len(s.suggested) > 0 && (choice >= 2 || choice == 1 && len(like) == 0) {
		run := s.suggested[0]
		s.suggested = s.suggested[1:]
		return s.generate(run.seed, Recipe{run.Recipe})
	}
	r := Recipe{s.generated}
	s.generated++
	explores := choice == 0 || choice == 3 && slices.Contains(s.runs, 0) // a block that no run has reached may need other runs
	if !explores && len(like) > 0 {
		r = s.swarm.mostSimilar(r[0], like)
	}
	return s.generate(s.swarm.Seed, r)
}

// generate returns the run that a sweep with a seed makes for a recipe.
func (s *schedule) generate(seed uint64, r Recipe) *directedTrial {
	w := s.swarm
	w.Seed = seed
	x := &subject{name: fmt.Sprintf("recipe %s of seed %d", r, seed), sweepSeed: seed, recipe: r}
	return &directedTrial{subject: x, build: func() (*scenarios.PlanFile, error) {
		scenario, set, _, err := w.make(r)
		if err != nil {
			return nil, err
		}
		x.traits = traitsOf(&scenario)
		return scenarios.NewPlan(scenario, set)
	}}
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
