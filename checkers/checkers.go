package checkers

//go:generate go test -run PropertyTables -update-docs
//go:generate go test ./internal/apps/all -run FeatureTable -update-docs

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/rollout"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/suite"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// All lists the checkers of one run.
func All(t *Truth) []sim.Checker { return suite.For(t, all.Catalog()) }

// WithoutLaunchers returns a checker that shows c the hosts of a rollout as if they ran only their nodes. In any
// run, it keeps c from inspecting a host between a step and its effects.
func WithoutLaunchers(c sim.Checker, t *Truth) sim.Checker {
	return rollout.Screen([]sim.Checker{c}, t)[0]
}

// AllWithoutLaunchers is WithoutLaunchers for several checkers of one run, at the cost of one. The first of the returned
// checkers observes events for all, so they must be used together.
func AllWithoutLaunchers(list []sim.Checker, t *Truth) []sim.Checker { return rollout.Screen(list, t) }

// Names returns the names of all checkers that a run may have.
func Names() (names []string) {
	for _, c := range suite.Candidates(&Truth{}, all.Catalog()) {
		names = append(names, c.Name())
	}
	return names
}

// declarer is a checker that declares its properties.
type declarer interface {
	Properties() []sim.Property
	Excuses() []sim.Excuse
	ExcusesOf(property string) []sim.Excuse
}

func declarers() (list []declarer) {
	for _, c := range suite.Candidates(&Truth{}, all.Catalog()) {
		if d, ok := c.Checker.(declarer); ok {
			list = append(list, d)
		}
	}
	return list
}

// Properties lists the properties of all checkers that a run may have, in the order of Names.
func Properties() (list []sim.Property) {
	for _, d := range declarers() {
		list = append(list, d.Properties()...)
	}
	return list
}

// Excuses lists the circumstances in which checkers accept a violation, in the order of Names.
func Excuses() (list []sim.Excuse) {
	for _, d := range declarers() {
		list = append(list, d.Excuses()...)
	}
	return list
}

// ExcusesByProperty returns the only excuses that can apply to each property, by the property's id.
func ExcusesByProperty() map[string][]sim.Excuse {
	excuses := map[string][]sim.Excuse{}
	for _, d := range declarers() {
		for _, p := range d.Properties() {
			excuses[p.ID] = d.ExcusesOf(p.ID)
		}
	}
	return excuses
}
