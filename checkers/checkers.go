// Package checkers verifies runs: convergence, authorization, compute, delivery, durability and the network protocols.
// Checkers know the scenario's ground truth and see every event. They decode operations themselves, re-derive what nodes
// claim, and must not import the code that they check. Each family of checkers is a package under internal.
package checkers

//go:generate go test -run PropertyTables -update-docs

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/authz"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/broadcast"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/compute"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/confidentiality"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/convergence"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/delivery"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/durability"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/membership"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/reconcile"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/replication"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/resources"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/signaling"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// candidate is a checker, and whether a run has its subject.
type candidate struct {
	sim.Checker
	applies bool
}

// candidates lists every checker. They share one history. A new checker is a package and a line here.
func candidates(t *Truth) []candidate {
	history, overlay, index := model.NewHistory(t), membership.NewOverlay(t), truth.Index{Truth: t}
	return []candidate{
		{convergence.New(history), true},
		{authz.NewPolicy(history), true},
		{authz.NewAgreement(history), true},
		{authz.NewFraming(history), true},
		{authz.NewEvidence(history), index.HasEquivocator()},
		{confidentiality.New(history), slices.ContainsFunc(history.Spaces, (*model.Space).Sealed)},
		{compute.New(history), true},
		{delivery.New(history), true},
		{durability.New(history), true},
		{replication.NewLinearizability(history), index.HasBeacons()},
		{replication.NewAvailability(history), index.HasBeacons() || t.Node.Shelf > 0},
		{overlay, index.ProtocolInUse(3)},
		{membership.NewEclipse(overlay), index.ProtocolInUse(3) && t.Unvetted},
		{broadcast.NewConservation(history), index.ProtocolInUse(3)},
		{reconcile.New(history), index.ProtocolInUse(3)},
		{resources.NewBounds(t), index.ProtocolInUse(3)},
		{signaling.New(t), len(t.Signals.Services) > 0},
	}
}

// All lists the checkers of one run.
func All(t *Truth) (all []sim.Checker) {
	for _, c := range candidates(t) {
		if c.applies {
			all = append(all, c.Checker)
		}
	}
	return all
}

// Names returns the names of all checkers that a run may have.
func Names() (names []string) {
	for _, c := range candidates(&Truth{}) {
		names = append(names, c.Name())
	}
	return names
}

// Properties lists the properties of all checkers that a run may have, in the order of Names.
func Properties() (all []sim.Property) {
	for _, c := range candidates(&Truth{}) {
		if d, ok := c.Checker.(interface{ Properties() []sim.Property }); ok {
			all = append(all, d.Properties()...)
		}
	}
	return all
}
