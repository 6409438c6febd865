package search

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// subject is a run that a directed search may vary.
type subject struct {
	name     string
	scenario string // as in DirectedRun
	plan     []byte
	depth    int // the number of variations that led to it

	// What it was planned from. Only a generated run has these.
	sweep  sweepOrigin
	recipe Recipe

	traits  []string       // of its scenario, if that was generated
	reached []probed.Reach // sorted by block
	events  uint64
	cost    float64 // see runCost
	varied  int     // how often it has been chosen
}

// sweepOrigin is what gives a recipe its meaning.
type sweepOrigin struct {
	seed      uint64
	generator int
}

func (s *schedule) ownSweep() sweepOrigin { return sweepOrigin{s.swarm.Seed, s.swarm.Generator} }

// swarmOf returns the search's swarm with the seed and generator of another sweep, as one of the corpus.
func (s *schedule) swarmOf(sweep sweepOrigin) Swarm {
	w := s.swarm
	w.Seed, w.Generator = sweep.seed, sweep.generator
	return w
}

func (x *subject) learn(r *probed.Result) {
	x.reached, x.events, x.cost = r.Reached, r.Record.Events, runCost(r.Record.Events, r.Record.Nodes)
	if r.Plan != nil {
		x.plan = r.Plan
	}
}

// reachOf returns how a run has reached a block, if it has.
func reachOf(reached []probed.Reach, block int) (probed.Reach, bool) {
	i, found := slices.BinarySearchFunc(reached, block, func(r probed.Reach, block int) int { return r.Block - block })
	if !found {
		return probed.Reach{}, false
	}
	return reached[i], true
}

// runCost estimates the CPU time of a run in microseconds, from counts that are the same on every machine. Among generated runs an
// event costs more with each host, since the checkers compare the hosts, and larger runs have more state.
func runCost(events uint64, hosts int) float64 {
	const setup, eventAlone, mostHosts = 5000, 5, 32
	return float64(setup + events*uint64(eventAlone+min(hosts, mostHosts)))
}

// price is the cost of varying a run again. It rises with each variation, so that the cheapest does not get them all.
func (x *subject) price() float64 { return x.cost * float64((1+x.varied)*(1+x.depth)) }

const (
	maxSubjects = 64 // of one block
	maxDepth    = 3  // of a run that is varied further

)

// schedule chooses the runs of a directed search.
type schedule struct {
	swarm    Swarm
	differs  []bool       // by block: to run it is to behave otherwise than the old node
	subjects [][]*subject // by block
	runs     []int        // by block: the runs that have reached it
	weights  []float64    // by block: see attention

	sources []*runSource // of new runs: the broad ones, and then the themes
	varied  *runSource
	learned int // runs
	divided int // the value of learned when the shares were set

	newRuns   traitCounts   // the broad runs so far
	reaching  []traitCounts // by block: those of them that have reached it
	suggested []indexedRun  // by the corpus, and not yet made
	corpus    []*reachIndex // those that the search reads, or the one that it continues
	indexed   []indexedRun  // the runs for the corpus, if the search fills one
}

func (d *Director) newSchedule() *schedule {
	blocks := len(d.ran)
	s := &schedule{swarm: d.o.Swarm, differs: differingBlocks(&d.change), subjects: make([][]*subject, blocks), runs: make([]int, blocks)}
	s.reaching = make([]traitCounts, blocks)
	themes := d.themes()
	d.o.streamFor("directed/themes", 0).Shuffle(len(themes), func(i, j int) { themes[i], themes[j] = themes[j], themes[i] }) // short searches differ
	s.sources, s.varied = newSources(themes, blocks), &runSource{name: variations}
	if len(d.o.Themes) > 0 && len(themes) > 0 {
		s.sources = withoutBroadRuns(s.sources)
	}
	s.corpus = d.readCorpus()
	s.suggested = d.suggestions(s.corpus)
	if !s.sources[0].theme {
		s.sources[0].next = firstUnindexed(s.corpus, s.ownSweep())
	}
	slices.SortStableFunc(d.given, func(a, b *subject) int { return cmp.Or(cmp.Compare(a.name, b.name), slices.Compare(a.plan, b.plan)) })
	for _, x := range d.given {
		s.count(x)
		s.add(x)
	}
	s.divide()
	return s
}

// themes returns those of the search's focused runs. A corpus has none, and they have a size of their own.
func (d *Director) themes() []string {
	switch {
	case len(d.ran) == 0 || d.o.version() < generate.FocusedVersion || d.o.Nodes != 0:
		return nil
	case len(d.o.Themes) > 0:
		return slices.Clone(d.o.Themes)
	}
	return ThemesOf(d.o.version())
}

// differingBlocks marks the probes of differences. In a function that has none, as a new one or one that has lost a call, any changed
// statement may behave otherwise, and so is marked.
func differingBlocks(c *change.Change) []bool {
	compared := map[string]bool{}
	for _, b := range c.Blocks {
		compared[b.Function] = compared[b.Function] || b.Kind == change.Difference
	}
	differs := make([]bool, len(c.Blocks))
	for i, b := range c.Blocks {
		differs[i] = b.Kind == change.Difference || !compared[b.Function]
	}
	return differs
}

func (s *schedule) count(x *subject) {
	for _, r := range x.reached {
		s.runs[r.Block]++
	}
}

// add makes a run a subject of the blocks at which it makes a difference. Each keeps its cheapest.
func (s *schedule) add(x *subject) {
	for _, r := range x.reached {
		if !s.differs[r.Block] {
			continue
		}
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
	s.credit(t)
	x.traits = nil
	if outcome != results.Fail && outcome != results.Unknown {
		s.keep(t)
	}
	s.learned++
	if s.learned > s.divided+s.divided/32 { // a large change has too many blocks to do that for every run
		s.divided = s.learned
		s.divide()
	}
}

// credit gives a run's source its cost and achievements.
func (s *schedule) credit(t *directedTrial) {
	x, source := t.subject, t.source
	source.runs++
	source.cost += x.cost
	s.charge(&t.bill, x.cost)
	if source == s.varied {
		return
	}
	for _, r := range x.reached {
		source.gains[r.Block] += gainOf(r.Steps)
	}
	if source.theme {
		source.traits.learn(x)
		return
	}
	s.newRuns.add(x.traits)
	for _, r := range x.reached {
		s.reaching[r.Block].add(x.traits)
	}
}

// keep remembers a run for variations and for the corpus.
func (s *schedule) keep(t *directedTrial) {
	x := t.subject
	if x.depth <= maxDepth {
		s.add(x)
	}
	if len(t.result.Functions) > 0 {
		s.indexed = append(s.indexed, indexedRun{Recipe: x.recipe[0], Events: x.events, Reached: t.result.Functions})
	}
}

// choose returns run n, from the source whose turn it is.
func (s *schedule) choose(n int) (t *directedTrial) {
	dice := s.swarm.streamFor("directed", n)
	source := s.mostDue()
	estimate := source.meanCost()
	switch {
	case source == s.varied:
		t = s.variation(dice)
		estimate = t.parent.cost
	case source.theme:
		t = s.focused(dice, source)
	default:
		t = s.broad(dice, source)
	}
	t.bill = s.newBill(source)
	s.charge(&t.bill, estimate)
	return t
}

// variation varies a cheap run that has made a difference, which it chooses by the weights.
func (s *schedule) variation(dice stream) *directedTrial {
	block, _ := pickByWeight(dice.Rand, len(s.weights), func(block int) float64 {
		if len(s.subjects[block]) == 0 {
			return 0
		}
		return s.weights[block]
	})
	list := s.subjects[block]
	i, _ := pickByWeight(dice.Rand, len(list), func(i int) float64 { return 1 / list[i].price() })
	parent := list[i]
	parent.varied++
	reach, _ := reachOf(parent.reached, block)
	t := vary(dice, parent, reach.Moments)
	t.parent, t.target = parent, block
	t.subject.scenario, t.subject.depth = parent.scenario, parent.depth+1
	return t
}

// broad returns a new run that is not focused. One in four is undirected. The others are the corpus's suggestions, or resemble the
// broad runs that have reached a block.
func (s *schedule) broad(dice stream, source *runSource) *directedTrial {
	var like profile
	block, found := pickByWeight(dice.Rand, len(s.weights), func(block int) float64 { return s.weights[block] })
	if found {
		like = profileOf(s.reaching[block], s.newRuns)
	}
	choice := dice.IntN(4)
	if len(s.suggested) > 0 && (choice >= 2 || choice == 1 && len(like) == 0) {
		run := s.suggested[0]
		s.suggested = s.suggested[1:]
		return s.generate(run.sweep, Recipe{run.Recipe})
	}
	r := Recipe{source.next}
	source.next++
	explores := choice == 0 || choice == 3 && slices.Contains(s.runs, 0) // a block that no run has reached may need other runs
	if !explores && len(like) > 0 {
		r = s.swarm.mostSimilar(alternativesOf(r[0]), like)
	}
	return s.generate(s.ownSweep(), r)
}

// generate returns the run that a sweep makes for a recipe.
func (s *schedule) generate(sweep sweepOrigin, r Recipe) *directedTrial {
	w := s.swarmOf(sweep)
	x := &subject{name: fmt.Sprintf("recipe %s of seed %d and generator %d", r, sweep.seed, sweep.generator), sweep: sweep, recipe: r}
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
