package search

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// vary returns run n, a variation of a run that has reached a block at some moments. Unless it is to change the requests, three in
// four change only what follows one of those moments, and so reach the block too. The others are a sweep's mutations.
func (s *schedule) vary(dice stream, n int, parent *subject, moments []probed.Moment, requests bool) *directedTrial {
	requests = requests && len(moments) > 0
	mutates := !requests && (len(moments) == 0 || dice.IntN(4) == 0)
	switch {
	case mutates && parent.recipe != nil:
		r, ok := s.mutatedRecipe(parent, n)
		if ok {
			return s.generate(parent.sweep, r)
		}
	case mutates && parent.written != nil:
		return s.mutatedScenario(parent, n)
	}
	x := &subject{name: parent.name}
	return &directedTrial{subject: x, build: func() (*scenarios.PlanFile, error) {
		p, err := scenarios.ReadPlan(results.PlanName, parent.plan)
		if err != nil {
			return nil, err
		}
		p = forAnyFault(p)
		var how string
		if requests && len(p.Scenario.Expect) == 0 { // fewer requests could remove the cause of an expected failure
			p, how = varyRequests(dice, p, moments[dice.IntN(len(moments))])
		} else {
			how, err = varyPlan(dice, p, moments)
		}
		x.name += ", with " + how
		return p, err
	}}
}

// mutationTries is how many mutations of a run are sampled until one is tolerable.
const mutationTries = 8

// mutatedRecipe returns a tolerable mutation of a generated run, if it finds one.
func (s *schedule) mutatedRecipe(parent *subject, n int) (Recipe, bool) {
	w := s.swarmOf(parent.sweep)
	original, _, _, err := w.make(parent.recipe)
	for try := 0; err == nil && try < mutationTries; try++ {
		r := append(slices.Clone(parent.recipe), n+try*alternativeStride)
		mutated, _, _, err := w.make(r)
		if err == nil && tolerable(&original, &mutated) {
			return r, true
		}
	}
	return nil, false
}

// mutatedScenario returns a tolerable mutation of a written scenario, at the same size.
func (s *schedule) mutatedScenario(parent *subject, n int) *directedTrial {
	x := &subject{name: fmt.Sprintf("%s, with mutation %d", parent.name, n)}
	x.written = func() (scenarios.Scenario, scenarios.Settings, error) {
		original, set, err := parent.written()
		if err != nil {
			return original, set, err
		}
		w := Swarm{Seed: s.swarm.Seed, Nodes: set.Nodes}
		dice := w.streamFor("directed/mutate", n)
		// Release 2 is still in use, and exposes bugs in shared code that the newest release masks.
		if scenarios.Portable(original.Name) && dice.IntN(4) == 0 {
			set.Set = withSetting(set.Set, "kernel", "2")
			return original, set, nil
		}
		for range mutationTries {
			mutated, mutatedSet, err := parent.written()
			if err != nil {
				return mutated, mutatedSet, err
			}
			w.mutate(dice, &mutated, &mutatedSet)
			if tolerable(&original, &mutated) {
				return mutated, mutatedSet, nil
			}
		}
		set.Seed = dice.seed()
		return original, set, nil
	}
	return &directedTrial{subject: x, build: func() (*scenarios.PlanFile, error) {
		scenario, set, err := x.written()
		if err != nil {
			return nil, err
		}
		s.swarm.Against.Apply(&scenario, &set)
		p, err := scenarios.NewPlan(scenario, set)
		if err != nil {
			return nil, err
		}
		return forAnyFault(p), nil
	}}
}

func withSetting(set map[string]string, key, value string) map[string]string {
	changed := map[string]string{}
	maps.Copy(changed, set)
	changed[key] = value
	return changed
}

// tolerable reports whether a mutation has neither added nor moved a fault that can cost a quorum for good. Whoever wrote or
// generated the scenario has counted those against its replicas, and a mutation does not.
func tolerable(original, mutated *scenarios.Scenario) bool {
	for _, f := range mutated.Faults {
		same := func(other scenarios.Fault) bool { return reflect.DeepEqual(other.Spec, f.Spec) }
		if isPermanent(f.Spec) && !slices.ContainsFunc(original.Faults, same) {
			return false
		}
	}
	return true
}

func isPermanent(f fault.Spec) bool {
	switch f.(type) {
	case *fault.LostDiskSpec, *fault.RestoredDiskSpec, *fault.BadDiskSpec:
		return true
	}
	return fault.Lasts(f)
}

// varyPlan changes what follows one of the moments, or else the whole network seed, and says how. A fault that it adds hits one
// honest host of the core, loses nothing that was flushed, and ends before the quiescent period.
func varyPlan(dice stream, p *scenarios.PlanFile, moments []probed.Moment) (how string, err error) {
	if len(moments) == 0 {
		p.Settings.Luck, p.LuckAt = dice.seed(), sim.Perturb{}
		return "another network seed", nil
	}
	m := moments[dice.IntN(len(moments))]
	outsideCore := slices.ContainsFunc(p.Plan.Faults, func(w sim.Window) bool { return w.Lasting.Has(m.Host) })
	onlySeeds := outsideCore || len(p.Scenario.Expect) > 0 // a fault could remove the cause of an expected failure
	switch choice := dice.IntN(4); {
	case onlySeeds || choice == 0:
		return reseedAfter(dice, p, m), nil
	case choice == 1:
		return restartLater(dice, p, m)
	}
	return faultAfter(dice, p, m)
}

// reseedAfter changes the network seed after a moment. A plan can do that once, so an earlier change gives way.
func reseedAfter(dice stream, p *scenarios.PlanFile, m probed.Moment) string {
	from := m.At + 1
	if p.LuckAt.Luck != 0 {
		from = min(from, p.LuckAt.From)
	}
	p.LuckAt = sim.Perturb{Luck: dice.seed(), From: from}
	return fmt.Sprintf("another network seed from %v", from.Round(time.Millisecond))
}

// restartLater crashes a host at some time after a moment, so that it boots from what it wrote then.
func restartLater(dice stream, p *scenarios.PlanFile, m probed.Moment) (string, error) {
	const soonest, leastRange = 200 * time.Millisecond, 2 * time.Second
	span := max(p.Plan.Calm-m.At-soonest-DefaultDown, leastRange)
	begin := m.At + soonest + time.Duration(dice.Int64N(int64(span)))
	w := sim.Window{Kind: tabCrash, Begin: begin, End: begin + DefaultDown, Args: []sim.Arg{{Name: "hosts", Value: netsim.Hosts(m.Host).String()}}}
	return fmt.Sprintf("a restart of host %d at %v", m.Host, begin.Round(time.Millisecond)), addWindow(p, w)
}

// faultAfter adds one of Explore's faults at an effect of a moment's step, or at the completion of its commit.
func faultAfter(dice stream, p *scenarios.PlanFile, m probed.Moment) (string, error) {
	const (
		shortCut = 3 * time.Second // which the host's connections survive
		wait     = time.Second     // for the step's effects, and for its disk
	)
	kind := ExploredFaults()[dice.IntN(3)]
	length := DefaultDown
	if kind == isolation {
		length = []time.Duration{shortCut, DefaultCut}[dice.IntN(2)]
	}
	triggers := triggersIn(m, kind)
	at := point{host: m.Host}
	if len(triggers) > 0 {
		at.trigger = triggers[dice.IntN(len(triggers))]
	}
	w := windowAt(at, kind, length, p)
	w.Begin, w.End = m.At, m.At+wait+length
	if len(triggers) == 0 {
		w.Trigger, w.Begin, w.End = nil, m.At+1, m.At+length
	}
	return fmt.Sprintf("a %s of host %d at %v", kind, m.Host, m.At.Round(time.Millisecond)), addWindow(p, w)
}

// triggersIn returns the points of a step at which a kind of fault can begin, for a window that opens with the step.
func triggersIn(m probed.Moment, kind string) (list []sim.Trigger) {
	add := func(event string, count int, before bool) {
		for nth := 1; nth <= count; nth++ {
			list = append(list, sim.Trigger{Hosts: netsim.Hosts(m.Host), Event: event, Nth: nth, Before: before})
		}
	}
	add("send", m.Sends, kind == isolation)
	if kind != isolation {
		add("reply", m.Replies, false)
		add("commit", m.Commits, false)
		add("committed", m.Commits, false)
	}
	return list
}

// addWindow adds a fault to a plan, and postpones the quiescent period until it has ended.
func addWindow(p *scenarios.PlanFile, w sim.Window) error {
	longer := max(0, w.End-p.Plan.Calm)
	p.Plan.Calm += longer
	p.Plan.End += longer
	p.Plan.Faults = append(slices.Clip(p.Plan.Faults), w)
	settled, err := p.Settled()
	p.Plan.End = max(p.Plan.End, settled.End)
	return err
}
