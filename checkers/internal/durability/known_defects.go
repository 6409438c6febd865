package durability

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// evictionDefect returns the known defect that explains why an event's host denied a request instead of evicting, or nil.
func (d *Checker) evictionDefect(e *sim.Event, denial fullDiskDenial) *truth.KnownGap {
	switch {
	case denial.spaceReturnsLate:
		return d.reserveDefect(e)
	case denial.retryWasRefused:
		return truth.GapIn(d.History.Truth.Host(e.Host), e.Life, truth.EvictsOnlyOnce)
	}
	return nil
}

// reserveDefect returns the known defect by which an event's host has kept no reserve for its user's writes, or nil.
func (d *Checker) reserveDefect(e *sim.Event) *truth.KnownGap {
	return truth.GapIn(d.History.Truth.Host(e.Host), e.Life, truth.NoStorageBudget)
}

// durabilityDefect returns the known defect that explains why an operation never became durable, or nil.
func (d *Checker) durabilityDefect(o *model.Operation) *truth.KnownGap {
	return cmp.Or(d.rollbackDefect(o), d.recoveryDefect(o))
}

// recoveryDefect returns the known defect by which an operation's author, a beacon, has not recovered from the others, or nil.
func (d *Checker) recoveryDefect(o *model.Operation) *truth.KnownGap {
	t := d.History.Truth
	isFar := func(beacon sim.HostID) bool { return 2*t.Net.Between(beacon, o.Host) >= t.Node.Round }
	hasFarBeacon := func(p *model.PlacementProposal) bool { return slices.ContainsFunc(p.Beacons, isFar) }
	mustRecover := t.Host(o.Host).Beacon && t.MayLackMarker(o.Host)
	if !mustRecover || !slices.ContainsFunc(d.History.PlacementsInForce(o.Host, decode.ToKey(o.Header.Space)), hasFarBeacon) {
		return nil
	}
	return truth.GapIn(t.Host(o.Host), d.History.Lives[o.Host], truth.NeedsNearBeacons)
}

// rollbackDefect returns the known defect of a later boot of an operation's author that refused it, or nil.
func (d *Checker) rollbackDefect(o *model.Operation) *truth.KnownGap {
	isAdmissible := d.History.Resolve(o) && o.RefuseReason == ""
	if !isAdmissible || o.BeforeUpgrade() && !o.IsUpgrade() {
		return nil
	}
	return d.History.GapAfter(o, truth.SkipsRefusedWrites)
}
