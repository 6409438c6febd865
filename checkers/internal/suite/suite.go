// Package suite lists the checkers.
package suite

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/agents"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/authz"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/broadcast"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/compat"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/compute"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/confidentiality"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/convergence"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/delivery"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/durability"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/finality"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/gone"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/history"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/intent"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/kept"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/membership"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/migration"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/reconcile"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/replication"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/resources"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/rollout"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/secret"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/signaling"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/upgrade"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Candidate is a checker, and whether a run has anything for it to check.
type Candidate struct {
	sim.Checker
	Applies bool
}

// Candidates lists every checker. They share one history. A new checker is a package and a line here.
func Candidates(t *truth.Truth, catalog *apps.Catalog) []Candidate {
	clients := history.New(t)
	blackBox := Candidate{clients, history.Applies(t)}
	if t.External {
		return []Candidate{blackBox}
	}
	history, index := model.NewHistory(t, catalog.Vocabulary), truth.Index{Truth: t}
	overlay := membership.NewOverlay(t, history.Conns)
	intents := intent.New(history)
	clients.MayExceedQuota = history.MayExceedQuota
	clients.KeepsRights = history.KeepsRights
	all := []Candidate{
		{compat.New(history), compat.Applies(t)}, // first, so that a run is blamed on an incompatibility and not on its effects
		{convergence.New(history, catalog), true},
		{authz.NewPolicy(history), true},
		{authz.NewAgreement(history), true},
		{authz.NewFraming(history), true},
		{authz.NewEvidence(history), index.HasEquivocator()},
		{confidentiality.New(history), t.UsesRooms || slices.ContainsFunc(history.Spaces, (*model.Space).Sealed)},
		{compute.New(history).WithApps(catalog), true},
		{delivery.New(history), true},
		{durability.New(history), true},
		{replication.NewLinearizability(history), index.HasBeacons()},
		{replication.NewAvailability(history), index.HasBeacons() || t.Node.Shelf > 0},
		{finality.New(history), finality.Applies(history)},
		{overlay, index.ProtocolInUse(3)},
		{membership.NewEclipse(overlay), index.ProtocolInUse(3) && t.Unvetted},
		{broadcast.NewConservation(history), index.ProtocolInUse(3)},
		{reconcile.New(history), index.ProtocolInUse(3)},
		{resources.NewBounds(t, history.Conns), index.ProtocolInUse(3)},
		{signaling.New(t, history.Conns), len(t.Signals.Services) > 0},
		{rollout.New(t, history.Conns), len(t.Rollout.Manifests) > 0},
		{agents.New(history, catalog), t.Agents != nil},
		{intents, intent.Applies(t)},
		{kept.New(history), kept.Applies(t)},
		{secret.New(history), secret.Applies(history)},
		{gone.New(history), gone.Applies(history)},
		{migration.New(history), migration.Applies(t)},
		{upgrade.New(history), upgrade.Applies(t)},
		blackBox,
	}
	for _, c := range all {
		explainDivergence(c.Checker, history)
	}
	return all
}

// For returns the checkers that apply to a run.
func For(t *truth.Truth, catalog *apps.Catalog) (list []sim.Checker) {
	for _, c := range Candidates(t, catalog) {
		if c.Applies {
			list = append(list, c.Checker)
		}
	}
	return list
}
