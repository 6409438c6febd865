package delivery

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// stragglerDefect returns the known defect that explains why a host has not caught up from a peer, or nil.
func (d *Checker) stragglerDefect(h sim.HostID, p *knownPeer) *truth.KnownGap {
	if p.active || p.added >= d.bootedAt[h] {
		return nil
	}
	return truth.GapIn(d.History.Truth.Host(h), d.History.Lives[h], truth.NoRememberedPeers)
}

// repeatDefect returns the known defect by which a host repeats requests that are on their way, or nil.
func (d *Checker) repeatDefect(h sim.HostID) *truth.KnownGap {
	return truth.GapIn(d.History.Truth.Host(h), d.History.Lives[h], truth.RepeatsQueuedRequests)
}

// backlogDefect returns the known defect of a host, or of a peer that it has had a link to, that floods a slow link, or nil.
func (d *Checker) backlogDefect(h sim.HostID) *truth.KnownGap {
	for _, end := range append([]sim.HostID{h}, d.History.Conns.Stalls.Peers(h)...) {
		if gap := truth.GapIn(d.History.Truth.Host(end), d.History.Lives[end], truth.FloodsSlowLinks); gap != nil {
			return gap
		}
	}
	return nil
}

// lateDefect returns the known defect that explains why an operation has reached a host late, or nil.
func (d *Checker) lateDefect(h sim.HostID, t *trackedOp, at time.Duration) *truth.KnownGap {
	stalls := d.History.Conns.Stalls
	gap := stalls.DefectOfPolls(h, t.op.Host)
	for _, end := range []sim.HostID{h, t.op.Host} {
		if stalls.WasSaturatedDuring(end, t.saved, at) {
			gap = cmp.Or(gap, truth.GapIn(d.History.Truth.Host(end), d.History.Lives[end], truth.StaysInTheMesh))
		}
	}
	return gap
}

// missingDefect returns the known defect that explains why an operation has never reached a host, or nil.
func (d *Checker) missingDefect(h sim.HostID, o *model.Operation, stranded *model.Stranded) *truth.KnownGap {
	return cmp.Or(stranded.Defect(o), d.History.DefectWhileEclipsed(h))
}
