package replica

import (
	"cmp"
	"crypto/subtle"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// MaxBeacons is the maximum number of beacons in a placement.
const MaxBeacons = 15

// Placement names the n beacons that store a space (REP-1, REP-2). The first placement comes with the invitation; later
// ones are operations by the space's owners.
type Placement struct {
	Beacons []step.Addr `cbor:"0,keyasint,omitempty"`
	Acks    int         `cbor:"1,keyasint,omitempty"` // w: the quorum for a durable write or a read
}

// Check returns an error if the placement is malformed or its quorums might not intersect.
func (p Placement) Check() error {
	n := len(p.Beacons)
	switch {
	case n < 1 || n > MaxBeacons:
		return fmt.Errorf("beacons: %d is not in 1..%d", n, MaxBeacons)
	case len(slices.Compact(slices.Sorted(slices.Values(p.Beacons)))) < n || slices.Contains(p.Beacons, 0):
		return fmt.Errorf("beacons: %v has a duplicate or an empty entry", p.Beacons)
	case p.Acks <= n/2 || p.Acks > n:
		return fmt.Errorf("acks: %d is not in %d..%d, from a majority of the beacons to all", p.Acks, n/2+1, n)
	}
	return nil
}

// placementChange is the arguments of an op.Place, which proposes a placement or retires some.
type placementChange struct {
	Placement
	Retires []op.ID `cbor:"2,keyasint,omitempty"`
}

func (c placementChange) draft() op.Draft {
	args, err := cbor.Marshal(c)
	if err != nil {
		panic(err)
	}
	return op.Draft{Kind: op.Place, Args: args}
}

// proposal is a placement and the operation that proposed it. For the first placement, and a forced one, that is the genesis.
type proposal struct {
	Placement
	op *op.Operation
}

// placementState is one node's knowledge of a space's placements.
//
// Reconfiguration needs no consensus, as in RAMBO (Lynch and Shvartsman, DISC 2002) and reconfigurable lattice
// agreement (Kuznetsov, Rieutord and Tucci-Piergiovanni, OPODIS 2019). A proposed placement is active alongside the old
// ones: every round needs a quorum in each, of beacons that know the same changes as the requester. An owner then asks
// a majority of each placement for their heads, and retires all but the newest in an operation that follows those
// heads. By causality, a node that admits that operation has everything that the old beacons acknowledged.
type placementState struct {
	log     *journal.Log
	active  []proposal  // sorted by (clock, id); never empty
	beacons []step.Addr // of all active placements, sorted
	epoch   [16]byte    // XOR of the ids of all changes
	scanned int         // log entries processed

	first   proposal
	changes []loggedChange // in the order of the log
	final   finalPlacements
}

func newPlacementState(log *journal.Log, first Placement) placementState {
	p := placementState{log: log, first: proposal{first, log.Op(0)}}
	p.final.active = []proposal{p.first}
	p.setActive(p.final.active)
	return p
}

// loggedChange is an owner's op.Place.
type loggedChange struct {
	placementChange
	entry *journal.Entry
}

// update applies the changes that owners have made since the last call, and the new checkpoints.
func (p *placementState) update(h *Host) {
	known := len(p.changes)
	for ; p.scanned < p.log.Count(); p.scanned++ {
		if e := p.log.Entries[p.scanned]; e.Op.Kind == op.Place && h.signedByOwner(p.log, e) {
			p.record(e)
		}
	}
	index := h.checkpoints(p.log)
	hasNewCheckpoint := index != nil && index.Now().Latest != p.final.tip
	if hasNewCheckpoint {
		p.followCheckpoints(h, index)
	}
	if !hasNewCheckpoint && len(p.changes) == known {
		return
	}
	active := p.final.active
	for _, c := range p.changes {
		if index == nil || index.Covering(c.entry.Index) == nil && !h.ByFormerOwner(p.log, c.entry) {
			active = c.applyTo(active)
		}
	}
	p.setActive(active)
}

func (p *placementState) record(e *journal.Entry) {
	c := loggedChange{entry: e}
	if cbor.Unmarshal(e.Op.Args, &c.placementChange) == nil {
		subtle.XORBytes(p.epoch[:], p.epoch[:], e.Op.ID[:])
		p.changes = append(p.changes, c)
	}
}

// applyTo returns the placements that are active after the change.
func (c loggedChange) applyTo(before []proposal) []proposal {
	active := slices.Clone(before)
	if c.Check() == nil {
		active = append(active, proposal{c.Placement, c.entry.Op})
		slices.SortFunc(active, func(a, b proposal) int { return cmp.Or(cmp.Compare(a.op.Clock, b.op.Clock), a.op.ID.Compare(b.op.ID)) })
	}
	newest := active[len(active)-1].op
	return slices.DeleteFunc(active, func(x proposal) bool { return x.op != newest && slices.Contains(c.Retires, x.op.ID) })
}

func (p *placementState) setActive(active []proposal) {
	p.active = active
	var all []step.Addr
	for _, x := range p.active {
		all = append(all, x.Beacons...)
	}
	slices.Sort(all)
	p.beacons = slices.Compact(all)
}

func (p *placementState) newest() proposal { return p.active[len(p.active)-1] }

// retirement returns the change that retires all placements but the newest. While there are more heads than one
// operation can follow, it returns an empty change, which only merges heads.
func (p *placementState) retirement() (c placementChange) {
	if len(p.log.Heads()) <= op.MaxDeps {
		for _, x := range p.active[:len(p.active)-1] {
			c.Retires = append(c.Retires, x.op.ID)
		}
	}
	return c
}

// FormerBeacons returns the beacons of a space's first and proposed placements that are in no active one.
func (q *Quorums) FormerBeacons(id op.SpaceID) []step.Addr {
	if q.Placements(id) == nil {
		return nil
	}
	s := q.space(id)
	all := slices.Clone(s.first.Beacons)
	for _, c := range s.changes {
		all = append(all, c.Beacons...)
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(beacon step.Addr) bool { return slices.Contains(s.beacons, beacon) })
}
