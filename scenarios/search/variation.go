package search

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// variation says how a run differs from the scenario as it was written, apart from its seeds.
type variation struct {
	generated bool // there is no written scenario
	resized   bool
	mutated   bool // in its faults, size, workload or network
}

// asWritten reports whether only the seeds differ. Every claim of the scenario then counts.
func (v variation) asWritten() bool { return v == variation{} }

// heedsWarnings reports whether a warning about a step or an assertion points to a mistake in the scenario. A mutation
// can cause one, by removing what an assertion is about.
func (v variation) heedsWarnings() bool { return !v.mutated }

// NodesWithin returns a scenario's number of nodes under a limit: the limit or, if the scenario cannot run with so few,
// 60 or else its own number. A scenario that expects a step or an assertion to fail keeps its own number, and so do
// external nodes without a range.
func NodesWithin(s scenarios.Scenario, set scenarios.Settings, most int) int {
	if spec.KeepsSize(&s) || spec.ExpectsFailedClaim(&s) {
		return s.Nodes
	}
	if least, greatest, ok := spec.NodeRange(&s); ok && s.Nodes > most {
		return max(least, min(most, greatest))
	}
	for _, nodes := range []int{most, max(most, maxHosts)} {
		if s.Nodes <= nodes {
			break
		}
		set.Nodes = nodes
		_, err := scenarios.NewPlan(s, set)
		if err == nil {
			return nodes
		}
	}
	return s.Nodes
}

// NodesOf returns the number of nodes with which the swarm runs a base scenario, unless a mutation changes it.
func (w *Swarm) NodesOf(s scenarios.Scenario) int {
	switch {
	case w.Nodes != 0 && !spec.HasFixedSize(&s):
		return w.Nodes
	case w.MaxNodes != 0:
		return NodesWithin(s, scenarios.Settings{Seed: 1, Set: w.Set}, w.MaxNodes)
	}
	return s.Nodes
}

// mutatedNodes samples a number of nodes for a scenario whose size may vary.
func (w *Swarm) mutatedNodes(d stream, s *scenarios.Scenario) int {
	least, most, ok := spec.NodeRange(s)
	if ok {
		return d.Int("nodes", least, max(least, min(cmp.Or(w.MaxNodes, most), most)))
	}
	most = min(cmp.Or(w.MaxNodes, maxHosts), maxHosts)
	return d.Int("nodes", min(minHosts, most), most)
}

// LeftOut counts what runs did not check, because they varied their scenario.
type LeftOut struct {
	Runs       int // that left something out
	Steps      int // the results of steps, over all runs
	Assertions int // over all runs
}

// Add counts a run of a scenario with these settings.
func (l *LeftOut) Add(s *scenarios.Scenario, set scenarios.Settings) {
	c := spec.VariableClaims(s)
	if c.IsZero() || !spec.ChecksOnlyInvariants(set.Set) {
		return
	}
	l.Runs++
	l.Steps += c.Steps
	l.Assertions += c.Assertions
}

// What lists what was left out.
func (l LeftOut) What() string {
	var parts []string
	if l.Assertions > 0 {
		parts = append(parts, plural.Count(l.Assertions, "assertion")+" without invariant: true")
	}
	if l.Steps > 0 {
		parts = append(parts, "the results of "+plural.Count(l.Steps, "step"))
	}
	return strings.Join(parts, " and ")
}

func (l LeftOut) String() string {
	return fmt.Sprintf("%s with other faults, size, workload or network left out %s", plural.Count(l.Runs, "run"), l.What())
}
