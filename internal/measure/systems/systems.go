// Package systems runs one scenario on LGOS nodes and on external ones, and compares what their clients got.
package systems

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// ErrUnchecked matches the error of a run that broke, or of which the checker history gave no verdict.
var ErrUnchecked = errors.New("the run cannot be compared")

// Comparison holds the runs of each system, LGOS first.
type Comparison struct {
	Scenario string
	Systems  []System
}

// System is one system's runs, one for each seed.
type System struct {
	Name string
	Runs []*results.Record
	Sent []float64 // the bytes that the nodes sent in each run, before the final reads
}

// Compare runs a scenario of LGOS nodes as it is, and with the command and the promises of each other scenario. A seed gives
// all of them the same hosts, operations and faults. say receives the name of each run before it begins.
func Compare(base scenarios.Scenario, others []scenarios.Scenario, seeds []uint64, set scenarios.Settings, say func(string)) (*Comparison, error) {
	if scenarios.IsExternal(base) || len(base.Work) == 0 {
		return nil, fmt.Errorf("%s: the first scenario must have LGOS nodes and history workloads", base.Name)
	}
	c := &Comparison{Scenario: base.Name, Systems: []System{{Name: "LGOS"}}}
	variants := []scenarios.Scenario{base}
	for _, other := range others {
		s, err := onSystem(base, other)
		if err != nil {
			return nil, err
		}
		variants = append(variants, s)
		c.Systems = append(c.Systems, System{Name: other.Name})
	}
	periods := map[uint64]time.Duration{} // by seed
	for _, set.Seed = range seeds {
		until, err := commonPeriod(variants, set)
		if err != nil {
			return nil, err
		}
		periods[set.Seed] = until
	}
	for i, s := range variants {
		system := &c.Systems[i]
		for _, set.Seed = range seeds {
			name := fmt.Sprintf("%s on %s, seed %d", base.Name, system.Name, set.Seed)
			say(name)
			meter := &byteMeter{until: periods[set.Seed]}
			set.Observe = meter
			o, err := scenarios.Run(s, set)
			if err != nil {
				return nil, err
			}
			r := &o.Record
			v, _ := r.Verdict("history")
			if r.Broke != "" || r.Cut != "" || v.Outcome != results.Pass && v.Outcome != results.Fail {
				return nil, fmt.Errorf("%s: %w: %s", name, ErrUnchecked, r.Why)
			}
			system.Runs = append(system.Runs, r)
			system.Sent = append(system.Sent, float64(meter.bytes))
		}
	}
	return c, nil
}

// onSystem returns the base scenario with another's command and promises, and without what only LGOS nodes have.
func onSystem(base, system scenarios.Scenario) (scenarios.Scenario, error) {
	differs := func(g scenarios.Group) bool { return !slices.Equal(g.Command, system.Groups[0].Command) }
	if !scenarios.IsExternal(system) || slices.ContainsFunc(system.Groups, differs) {
		return base, fmt.Errorf("%s: a system's groups must all have the same command", system.Name)
	}
	s := base
	s.Promises, s.DataFolder = system.Promises, system.DataFolder
	s.Node = scenarios.Node{Fanout: base.Node.Fanout}
	s.Charters, s.Groups, s.Assert = nil, nil, nil
	for _, g := range base.Groups {
		s.Groups = append(s.Groups, scenarios.Group{
			Name: g.Name, Count: g.Count, Share: g.Share, Zeros: g.Zeros, Site: g.Site, Up: g.Up, Down: g.Down, Command: system.Groups[0].Command,
		})
	}
	if base.DataFolder != "" && filepath.IsLocal(base.Network.File) {
		s.Network.File = filepath.Join(base.DataFolder, base.Network.File)
	}
	return s, nil
}
