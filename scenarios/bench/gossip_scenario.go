package bench

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The broadcasts of a scenario that has none of its own. They last until its end, so that they meet all its faults.
const (
	usualBroadcasts = 300
	leastInterval   = 100 * time.Millisecond
	earliestBegin   = 2 * time.Second
	latestBegin     = 20 * time.Second
)

// withScenario checks GossipOptions.Scenario, and returns the options with its size, unless they have one.
func (o GossipOptions) withScenario() (GossipOptions, error) {
	s := o.Scenario
	switch {
	case s == nil:
		return o, nil
	case len(o.Fail) > 0 || o.Paper:
		return o, errors.New("--fail has a scenario of its own: with --scenario, add a fault such as power-loss to the file instead")
	case spec.External(s):
		return o, spec.Blame(s, errors.New("groups: external nodes have no broadcast strategy to vary; remove their command"))
	case len(o.Nodes) == 0:
		o.Nodes = []int{s.Nodes}
	}
	if o.hasFixedTopology() {
		o.Degrees = nil // see degreeWarnings
	}
	return o, nil
}

func (o *GossipOptions) hasFixedTopology() bool {
	return o.Scenario != nil && spec.TopologyOf(o.Scenario) != ""
}

func (o *GossipOptions) hasOwnBroadcasts() bool {
	if o.Scenario == nil {
		return false
	}
	_, own := broadcastsOf(o.Scenario)
	return own
}

// scenarioRun is run for GossipOptions.Scenario. It replaces the clients, and drops what the scenario claims about them.
func (o *GossipOptions) scenarioRun(c GossipCase, set scenarios.Settings) (scenarios.Scenario, scenarios.Settings, error) {
	s := *o.Scenario
	work, own := broadcastsOf(&s)
	if len(work.Groups) == 0 {
		return s, set, spec.Blame(&s, errors.New("groups: no host can broadcast; give an honest group the role member"))
	}
	s.Work = []scenarios.Work{{Spec: &work}}
	s.Steps, s.Assert, s.Expect, s.Published, s.Promises = nil, nil, nil, nil, nil
	s.Node.Membership.Active = cmp.Or(c.Degree, s.Node.Membership.Active)
	s, err := s.Under(set)
	if err != nil {
		return s, set, err
	}
	fitBroadcasts(s.Work[0].Spec.(*workload.Broadcasts), own, c, s.Duration)
	maps.DeleteFunc(set.Set, func(key, _ string) bool { return key == "liars" }) // once it is off, the scenario has no such key
	set.Until = &sim.Key{At: s.Duration + drainTime}
	return s, set, nil
}

// broadcastsOf returns a copy of the scenario's first workload of that kind, or else one for all honest groups that may write.
func broadcastsOf(s *scenarios.Scenario) (work workload.Broadcasts, own bool) {
	for _, w := range s.Work {
		if b, ok := w.Spec.(*workload.Broadcasts); ok {
			return *b, true
		}
	}
	work.Operations = usualBroadcasts
	for _, g := range s.Groups {
		writes := g.Role != "" && g.Role != "guest"
		if writes && g.Liar == nil && !g.Beacon {
			work.Groups = append(work.Groups, g.Name)
		}
	}
	return work, false
}

// fitBroadcasts chooses what neither the scenario nor the case's settings say, so that the broadcasts fill the duration.
func fitBroadcasts(b *workload.Broadcasts, own bool, c GossipCase, duration time.Duration) {
	hasInterval, hasCount := c.value("every") != "", c.value("broadcasts") != ""
	if own && !hasInterval {
		return
	}
	if !own {
		b.Begin = min(max(duration/6, earliestBegin), latestBegin)
	}
	span := duration - b.Begin
	if !hasInterval {
		b.Every = span / time.Duration(max(b.Operations, 1))
	}
	if !hasInterval && !hasCount {
		b.Every = max(b.Every, leastInterval)
	}
	if !hasCount {
		b.Operations = max(1, int(span/b.Every))
	}
}

// describeScenario returns the lines that GossipCase.Network has for a user's scenario.
func describeScenario(written *scenarios.Scenario) string {
	s, _ := spec.Active(*written)
	var faults, strategies []string
	for _, f := range s.Faults {
		faults = append(faults, f.Kind())
	}
	for _, g := range s.Groups {
		if g.Liar != nil {
			strategies = append(strategies, g.Liar.Kind())
		}
	}
	text := fmt.Sprintf("\nfaults: %s\nByzantine nodes: %s", listKinds(faults), listKinds(strategies))
	if kind := spec.TopologyOf(&s); kind != "" {
		text += "\nfixed topology: " + kind
	}
	return text
}

// listKinds lists each kind once, in lines that fit the table.
func listKinds(kinds []string) string {
	slices.Sort(kinds)
	var lines []string
	for line := range slices.Chunk(slices.Compact(kinds), 4) {
		lines = append(lines, strings.Join(line, ", "))
	}
	return cmp.Or(strings.Join(lines, ",\n  "), "none")
}
