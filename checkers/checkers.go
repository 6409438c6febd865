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

// candidate is a checker, and whether a run has what it judges.
type candidate struct {
	sim.Checker
	sits bool
}

// candidates lists every checker. They share what they learn of operations; a new one is a package and a line here.
func candidates(t *Truth) []candidate {
	b, overlay, index := model.NewHistory(t), membership.NewOverlay(t), truth.Index{Truth: t}
	return []candidate{
		{convergence.New(b), true},
		{authz.NewPolicy(b), true},
		{authz.NewAgreement(b), true},
		{authz.NewFraming(b), true},
		{authz.NewEvidence(b), index.HasEquivocator()},
		{confidentiality.New(b), slices.ContainsFunc(b.Spaces, (*model.Space).Sealed)},
		{compute.New(b), true},
		{delivery.New(b), true},
		{durability.New(b), true},
		{replication.NewLinearizability(b), index.HasBeacons()},
		{replication.NewAvailability(b), index.HasBeacons() || t.Node.Shelf > 0},
		{overlay, index.ProtocolInUse(3)},
		{membership.NewEclipse(overlay), index.ProtocolInUse(3) && t.Unvetted},
		{broadcast.NewConservation(b), index.ProtocolInUse(3)},
		{reconcile.New(b), index.ProtocolInUse(3)},
		{resources.NewBounds(t), index.ProtocolInUse(3)},
		{signaling.New(t), len(t.Signals.Services) > 0},
	}
}

// All lists the checkers of one run.
func All(t *Truth) (all []sim.Checker) {
	for _, c := range candidates(t) {
		if c.sits {
			all = append(all, c.Checker)
		}
	}
	return all
}

// Names are those of all checkers that a run may have.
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
