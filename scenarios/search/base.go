package search

import (
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// BaseText is a scenario of a sweep in a form that can be copied, and sent to another process.
type BaseText struct {
	YAML  string
	Lines Lines

	Extensions scenarios.Extensions `json:"-"` // another process gets their names, and must have its own
}

// Lines holds the lines of a scenario's steps and assertions in the user's file, which differ from those in its text.
type Lines struct {
	Steps      []int `json:"steps,omitempty"`
	Assertions []int `json:"assertions,omitempty"`
}

// TextOf returns the text of a scenario.
func TextOf(s scenarios.Scenario) (BaseText, error) {
	text, err := s.YAML()
	b := BaseText{YAML: string(text), Extensions: s.Extensions()}
	for _, step := range s.Steps {
		b.Lines.Steps = append(b.Lines.Steps, step.Line)
	}
	for _, a := range s.Assert {
		b.Lines.Assertions = append(b.Lines.Assertions, a.Line)
	}
	return b, err
}

// Parse returns a new copy of the scenario, with its extensions. It is an element of Swarm.Bases.
func (b BaseText) Parse() (scenarios.Scenario, error) {
	s, err := scenarios.ParseWith("scenario of the sweep", []byte(b.YAML), b.Extensions)
	if err != nil {
		return s, err
	}
	if len(b.Lines.Steps) != len(s.Steps) || len(b.Lines.Assertions) != len(s.Assert) {
		return s, fmt.Errorf("scenario %s: its steps and assertions do not match their line numbers", s.Name)
	}
	for i, line := range b.Lines.Steps {
		s.Steps[i].Line = line
	}
	for i, line := range b.Lines.Assertions {
		s.Assert[i].Line = line
	}
	return s, nil
}

// AddBase adds a scenario to Bases. It returns an error if the scenario cannot run with the swarm's settings, with the
// lines of the file that the scenario was loaded from.
func (w *Swarm) AddBase(s scenarios.Scenario) error {
	s = spec.Extend(s, w.Extensions)
	_, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Nodes: w.NodesOf(s), Set: w.Set})
	err = cmp.Or(err, scenarios.CheckExec(s))
	if err != nil {
		return err
	}
	for _, nodes := range s.NodeRange {
		_, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Nodes: nodes, Set: w.Set})
		if err != nil {
			return fmt.Errorf("%w; node_range allows %d nodes, so narrow it", err, nodes)
		}
	}
	text, err := TextOf(s)
	if err != nil {
		return err
	}
	w.Bases = append(w.Bases, text.Parse)
	return nil
}
