package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A leaf has no neighbours, so the search for stragglers knows no peer that it could fetch from. It polls a few bridges, and those
// may answer well and yet be cut off from an author for as long as a fault lasts. So it must give each contact of its invitation a
// turn. This file verifies only the result: the leaf gets what a contact has, whichever way it comes. It promises nothing about other
// peers, since a leaf need not know them.

// leafWaits has the operations that a leaf could have fetched at every scan since some time, by space and contact.
type leafWaits map[spaceContact]leafWait

type spaceContact struct {
	space   decode.Key
	contact sim.HostID
}

type leafWait struct {
	op    *trackedOp
	since time.Duration
}

// trackLeaf records that a host has become a leaf, or is none any more.
func (d *Checker) trackLeaf(h sim.HostID, isLeaf bool) {
	if isLeaf {
		d.leaves[h] = leafWaits{}
	} else {
		delete(d.leaves, h)
	}
}

// countLeafDelivery counts another host's operation that reaches a leaf. If it came too late, a scan has reported that.
func (d *Checker) countLeafDelivery(h sim.HostID, n *step.Note) {
	if d.leaves[h] == nil {
		return
	}
	if t := d.tracked[n.Op]; t != nil && t.op.Host != h {
		d.props.leafCatchesUp.Check()
	}
}

// checkLeaf checks that no contact has been able to supply one of a leaf's missing operations for too long. It ignores other hosts.
func (d *Checker) checkLeaf(key hostSpace, missing []*trackedOp, at time.Duration) {
	waits, isLeaf := d.leaves[key.host]
	if !isLeaf || d.History.Truth.Contacts == nil {
		return
	}
	h, prop := key.host, d.props.leafCatchesUp
	contacts := d.History.Truth.Contacts(key.space, h)
	uncovered, isCovered := skipPeersBehind, len(missing) == 0
	for _, contact := range contacts {
		k := spaceContact{key.space, contact}
		first := slices.IndexFunc(missing, func(t *trackedOp) bool { return t.holders.Has(int(contact)) })
		if why := d.cannotBridge(h, contact, first >= 0, at); why != "" {
			delete(waits, k)
			if why != skipPeersBehind {
				uncovered = why
			}
			continue
		}
		isCovered = true
		w := waits[k]
		if !slices.Contains(missing, w.op) || !w.op.holders.Has(int(contact)) {
			waits[k] = leafWait{missing[first], at}
			continue
		}
		limit := d.leafLimit(key.space, contacts)
		if at <= w.since+limit {
			continue
		}
		clear(waits) // one report for each period of the limit's length
		excuse := d.props.excuses.needsSignaling.If(len(d.History.Truth.Signals.Services) > 0)
		v := report.At(at, h, contact).Ops(w.op.op.ID).Space(key.space).Missing(w.since + limit)
		prop.FailUnless(excuse, v.Want("at most %v", limit.Round(time.Second)).Got("%v", (at-w.since).Round(time.Second)),
			"host %d, a leaf, stayed behind in space %s although its contact, host %d, was reachable and had operation %s; it lacked %d in all",
			h, decode.ShortID(key.space), contact, w.op.op, len(missing))
		return
	}
	if isCovered {
		prop.Check()
	} else {
		prop.Skip(uncovered)
	}
}

// leafLimit returns how long a leaf may take to fetch from one of its contacts. The others may come first, and as many further
// peers, if the space has that many.
func (d *Checker) leafLimit(space decode.Key, contacts []sim.HostID) time.Duration {
	t := d.History.Truth
	replicas := t.HostsOf(space)
	stale := container.CountFunc(contacts, func(h sim.HostID) bool { return !slices.Contains(replicas, h) })
	turns := min(2*max(len(contacts), t.Node.Dials), len(replicas)-1+stale)
	return time.Duration(turns)*t.BridgeTurn() + t.Settle()
}

// cannotBridge returns why the promise has not covered a leaf's contact since the last scan, or "". The story leaf-offline-for-minutes.yaml
// fails without these limits.
func (d *Checker) cannotBridge(h, contact sim.HostID, isAhead bool, at time.Duration) string {
	why := d.cannotFetch(h, &knownPeer{peer: contact}, isAhead, at)
	switch {
	case why != "":
		return why
	case !d.honest(contact):
		return skipPeersBehind
	case d.History.Truth.TooFarApart(h, contact):
		return truth.SkipTooFar
	}
	return ""
}
