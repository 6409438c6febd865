// Package systems runs one scenario on LGOS nodes and on external ones, and compares what their clients got.
package systems

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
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
// all of them the same hosts, operations and faults. Up to jobs runs are made at once. say receives the name of each that has ended.
func Compare(base scenarios.Scenario, others []scenarios.Scenario, seeds []uint64, set scenarios.Settings, jobs int, say func(string)) (*Comparison, error) {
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
	var trials []trial
	for i, s := range variants {
		system := &c.Systems[i]
		for _, set.Seed = range seeds {
			name := fmt.Sprintf("%s on %s, seed %d", base.Name, system.Name, set.Seed)
			trials = append(trials, trial{name: name, system: system, scenario: s, set: set, meter: &byteMeter{until: periods[set.Seed]}})
		}
	}
	for t, err := range inorder.Map(trials, jobs, trial.run) {
		if err != nil {
			return nil, err
		}
		say(t.name)
		t.system.Runs = append(t.system.Runs, t.record)
		t.system.Sent = append(t.system.Sent, float64(t.meter.bytes))
	}
	return c, nil
}

// trial is one run of a system.
type trial struct {
	name     string
	system   *System
	scenario scenarios.Scenario
	set      scenarios.Settings
	meter    *byteMeter
	record   *results.Record
}

// run returns the trial with its record.
func (t trial) run() (trial, error) {
	t.set.Observe = t.meter
	o, err := scenarios.Run(t.scenario, t.set)
	if err != nil {
		return t, err
	}
	r := &o.Record
	v, _ := r.Verdict("history")
	if r.Broke != "" || r.Cut != "" || v.Outcome != results.Pass && v.Outcome != results.Fail {
		return t, fmt.Errorf("%s: %w: %s", t.name, ErrUnchecked, r.Why)
	}
	t.record = r
	return t, nil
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
