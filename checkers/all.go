// Package checkers judges runs: convergence, policy and what else concerns trust, compute, delivery, durability, and the protocols of the network. The
// checkers know the truth of the scenario and see every event; they decode operations themselves, re-derive what nodes claim,
// and must not import the code that they judge.
package checkers

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// candidate is a checker, and whether a run has what it judges.
type candidate struct {
	sim.Checker
	sits bool
}

// candidates lists every checker. They share what they learn of operations; a new one is a file and a line here.
func candidates(t *Truth) []candidate {
	b, views := newBook(t), newOverlay(t)
	return []candidate{
		{newConvergence(b), true},
		{newPolicy(b), true},
		{newAgreement(b), true},
		{newFraming(b), true},
		{newEvidence(b), t.forking()},
		{newConfidentiality(b), slices.ContainsFunc(b.spaces, (*space).sealed)},
		{newCompute(b), true},
		{newDelivery(b), true},
		{newDurability(b), true},
		{newLinearizability(b), t.beaconed()},
		{newAvailability(b), t.beaconed() || t.Node.Shelf > 0},
		{views, t.spoken(3)},
		{newEclipse(views), t.spoken(3) && t.Unvetted},
		{newConservation(b), t.spoken(3)},
		{newReconciliation(b), t.spoken(3)},
		{newBounds(t), t.spoken(3)},
		{newSignaling(t), len(t.Signals.Services) > 0},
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
