package search

import (
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// momentPrefix marks the features that are coverage goals.
const momentPrefix = "sometimes: "

// EnoughRuns is the number of runs after which a sweep of generator 1 must have reached every coverage goal. The
// rarest goal, a replayer in two spaces, occurs in 1 of 42 generated scenarios, and over half of the runs are newly
// generated, so 600 runs miss it about once in 4,000 sweeps.
const EnoughRuns = 600

// moment is a coverage goal (a "sometimes" assertion). A sweep that never reaches it tests less than it appears to.
type moment struct {
	name string
	seen func(b *behaviour, o *scenarios.Outcome) bool

	possible func(*scenarios.Scenario) bool // whether a scenario has what the goal needs; nil if that is not known
}

// allGoals lists the coverage goals of the newest generator, which include those of the others.
var allGoals = sync.OnceValue(func() []moment { return goalsOf(NewestGenerator) })

var version3Goals = sync.OnceValue(func() []moment { return goalsOf(3) })

var version5Goals = sync.OnceValue(func() []moment { return goalsOf(5) })

var version6Goals = sync.OnceValue(func() []moment { return goalsOf(6) })

// goalsOf lists the coverage goals of a generator from version 3 on.
func goalsOf(version int) []moment {
	all := sometimes(slices.Concat(generate.FaultsAfter(version), generate.LimitsAfter(version), generate.StrategiesAfter(version)))
	for _, action := range generate.Actions(version) {
		goal := actionGoal(action)
		if !slices.ContainsFunc(all, func(m moment) bool { return m.name == goal.name }) {
			all = append(all, goal)
		}
	}
	return all
}

// goals lists the coverage goals that the swarm's generator can reach.
func (w *Swarm) goals() []moment {
	switch w.version() {
	case NewestGenerator:
		return allGoals()
	case 6:
		return version6Goals()
	case 4, 5: // they have the same kinds, limits and actions
		return version5Goals()
	case 3:
		return version3Goals()
	}
	return sometimes(w.omittedKinds())
}

func faultGoal(kind string) moment {
	return moment{
		name: "fault " + kind + " has an effect",
		seen: func(_ *behaviour, o *scenarios.Outcome) bool {
			return slices.ContainsFunc(o.Record.Faults, func(f results.Fault) bool { return f.Kind == kind && len(f.Effects) > 0 })
		},
		possible: func(s *scenarios.Scenario) bool {
			return slices.ContainsFunc(s.Faults, func(f scenarios.Fault) bool { return f.Kind() == kind })
		},
	}
}

func actionGoal(action string) moment {
	return moment{
		name: "Byzantine action " + action + " is performed",
		seen: func(_ *behaviour, o *scenarios.Outcome) bool { return o.Result.Ledger.Lie(action).Told > 0 },
		possible: func(s *scenarios.Scenario) bool {
			return slices.ContainsFunc(s.Groups, func(g scenarios.Group) bool { return g.Liar != nil && slices.Contains(g.Liar.Lies(), action) })
		},
	}
}

// sometimes lists the coverage goals of a sweep of random scenarios: each fault kind has an effect, each Byzantine
// action is performed, and nodes reach certain notable states. It leaves out some kinds.
func sometimes(omitted []string) []moment {
	var all []moment
	add := func(name string, seen func(*behaviour, *scenarios.Outcome) bool) {
		all = append(all, moment{name: name, seen: seen})
	}
	in := func(name, what, kind string) {
		add(name, func(b *behaviour, _ *scenarios.Outcome) bool { return b.occurrencesDuring(what, kind) > 0 })
	}
	happens := func(name, what string) {
		add(name, func(b *behaviour, _ *scenarios.Outcome) bool { return b.occurrences(what) > 0 })
	}
	for _, kind := range fault.Kinds() {
		if slices.Contains(omitted, kind) {
			continue
		}
		all = append(all, faultGoal(kind))
	}
	declared := map[string]bool{} // several strategies can share an action
	for _, kind := range byzantine.Kinds() {
		if slices.Contains(omitted, kind) {
			continue
		}
		for _, lie := range byzantine.NewSpec(kind).Lies() {
			if !declared[lie] {
				declared[lie] = true
				all = append(all, actionGoal(lie))
			}
		}
	}
	if !slices.Contains(omitted, loweredLimits) {
		for _, f := range spec.LimitFields(&spec.NodeLimits{}) {
			if !slices.Contains(omitted, f.Name) {
				happens("limit "+f.Name+" is reached", "limit: "+f.Name)
			}
		}
	}
	happens("an operation is refused", "refused:")
	happens("bytes are dropped", "dropped:")
	happens("a host is blamed", "blamed")
	happens("an operation waits for a causal parent", "buffered")
	happens("an older release stores an unknown operation", "unknown")
	happens("a task is settled", "settled")
	happens("an operation is evicted from a full disk", "evicted")
	happens("a host boots with an empty disk", "boot with an empty disk")
	happens("a client sends a request to a host that is down", "request to a host that is down")
	happens("a host crashes before its saved write is durable", "crash before what is saved is durable")
	happens("a host restarts and catches up", "synced after a boot")
	in("an operation becomes durable in a partition", "durable", "partition")
	in("a host recovers in a partition", "recovered", "partition")
	in("an operation is refused while packets are altered", "refused:", "corrupt")
	return all
}

// loweredLimits is among the omitted kinds of a generator that lowers no limits.
const loweredLimits = "lowered limits"

// omittedKinds lists the faults and strategies that generator 1 or 2 never chooses.
func (w *Swarm) omittedKinds() []string {
	kinds := slices.Concat(generate.FaultsAfter(2), generate.StrategiesAfter(2), []string{loweredLimits})
	if w.generatesAll() {
		return kinds
	}
	return append(kinds,
		(&fault.HiddenTabSpec{}).Kind(), (&fault.FrozenTabSpec{}).Kind(), (&fault.ClosedTabSpec{}).Kind(), (&fault.NewerDiskSpec{}).Kind(),
		(&fault.HoldSpec{}).Kind(), (&fault.GPULossSpec{}).Kind(), (&fault.PoisonedModelSpec{}).Kind(), (&fault.BadHostingSpec{}).Kind(),
		"colluder", "copier", "thief", "soothsayer", "overstayer", "poacher", "flooder", "glutton", "accomplice",
		"twin", "sybil", "eclipser", "interceptor", "divider", "amnesiac", "laggard", "rule-breaker",
		"cheater", "staller", "false-accuser", "freeloader", "fragmenter", "downgrader", "poisoner", "later-release",
	)
}
