package search

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// extendGenerated gives the n-th generated scenario the swarm's extensions, and one of their gossip strategies.
func (w *Swarm) extendGenerated(s scenarios.Scenario, n int) scenarios.Scenario {
	names := slices.Sorted(maps.Keys(w.Extensions.Strategies))
	if len(names) > 0 && spec.UsesBroadcast(&s) {
		s.Node.Strategy = names[w.streamFor("strategy", n).IntN(len(names))]
		spec.EmulateBuilds(&s) // a compiled release cannot run the user's code
	}
	return spec.Extend(s, w.Extensions)
}

// faultKinds returns the built-in kinds of fault, and then those of a scenario's extensions.
func faultKinds(s *scenarios.Scenario) []string {
	kinds := fault.Kinds()
	for _, f := range s.Faults {
		if f.Spec != nil && !slices.Contains(kinds, f.Kind()) {
			kinds = append(kinds, f.Kind())
		}
	}
	return kinds
}

// withStrategies returns a plan that can be prepared with the gossip strategies that its runs get from their settings.
func withStrategies(p *scenarios.PlanFile, set scenarios.Settings) *scenarios.PlanFile {
	if set.Strategies == nil {
		return p
	}
	q := *p
	q.Settings.Strategies = set.Strategies
	return &q
}

// extensionFaults returns the entries of a scenario whose kinds are not built in.
func extensionFaults(s *scenarios.Scenario) []scenarios.Fault {
	return slices.DeleteFunc(slices.Clone(s.Faults), func(f scenarios.Fault) bool { return fault.NewSpec(f.Kind()) != nil })
}
