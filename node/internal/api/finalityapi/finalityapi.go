// Package finalityapi handles the requests about a space's checkpoints and its charter. They exist from release 6 on.
package finalityapi

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// ViewHost is what the views need from the node.
type ViewHost interface {
	module.Reader
	module.Replier
	// Finality returns the index of a space's checkpoints, or nil, and whether operations have waited too long for one.
	Finality(*journal.Log) (index *finality.Index, stalled bool)
	// OlderPeers returns the connected peers of a space whose release does not know op.CharterV3, ascending.
	OlderPeers(*journal.Log) []step.Addr
	Roster(*journal.Log) rights.Roster
	LacksEffect(log *journal.Log, entry uint32) bool
}

// Host is what the writes need.
type Host interface {
	ViewHost
	module.Writer
	Quorums() *replica.Quorums
	// Inquire asks some beacons for their status, and calls done with the answers that come in time.
	Inquire(log *journal.Log, beacons []step.Addr, done func([]voting.Introduction)) error
	// Upgrading reports whether an upgrade by this node is being committed.
	Upgrading(*journal.Log) bool
}

// ViewModule returns the module of view_finality and view_charter, which assertions can read too.
func ViewModule() module.Module {
	m := module.Stateless("finality", module.Handlers[ViewHost]{"view_finality": viewFinality, "view_charter": viewCharter})
	m.MinProtocol = feature.Checkpoints.Release()
	return m
}

// ForceModule returns the module of force_checkpoint and upgrade_space.
func ForceModule() module.Module {
	m := module.Stateless("forced checkpoints", module.Handlers[Host]{"force_checkpoint": forceCheckpoint, "upgrade_space": upgradeSpace})
	m.MinProtocol = feature.Checkpoints.Release()
	return m
}

// view is the reply to view_finality.
type view struct {
	Checkpoints bool        `cbor:"checkpoints"` // the space has them; otherwise the rest is zero
	Height      uint64      `cbor:"height"`
	TimeMS      int64       `cbor:"time"`
	Voters      []step.Addr `cbor:"voters"`
	Quorum      int         `cbor:"quorum"`
	Pending     int         `cbor:"pending"` // the user's operations that no checkpoint covers
	Stalled     bool        `cbor:"stalled"`
	Conflict    bool        `cbor:"conflict"` // two checkpoints follow the one at Height
	Removal     *removal    `cbor:"removal,omitempty"`
}

// viewFinality shows how far a space's history is final.
func viewFinality(h ViewHost, r module.Request) error {
	err := r.Decode(new(codec.Header))
	if err != nil {
		return err
	}
	v := view{Voters: []step.Addr{}}
	index, stalled := h.Finality(r.Log)
	if index == nil {
		h.Show(r.ID, v)
		return nil
	}
	latest := index.Now().Latest
	v.Checkpoints = true
	v.Height = latest.Height
	v.TimeMS = latest.TimeMS
	v.Quorum = latest.Voters.Quorum
	v.Stalled = stalled
	v.Conflict = index.Now().Conflict
	v.Removal = removalOf(h, r.Log, index)
	for _, m := range latest.Voters.Members {
		v.Voters = append(v.Voters, m.Addr)
	}
	for e := range index.Open() {
		if *r.Log.Author(e) == h.Identity() {
			v.Pending++
		}
	}
	h.Show(r.ID, v)
	return nil
}

// forceCheckpoint lets an owner name the beacons anew, without the consent of the present ones. Once they continue it,
// checkpoints that neither they nor this node have seen no longer count.
func forceCheckpoint(h Host, r module.Request) error {
	var f struct {
		codec.Header
		Beacons []step.Addr `cbor:"beacons"`
		Acks    int         `cbor:"acks"`
	}
	err := r.Decode(&f)
	if err != nil {
		return err
	}
	index, _ := h.Finality(r.Log)
	placements := h.Quorums().Placements(r.Log.ID)
	switch {
	case index == nil || len(placements) == 0:
		return step.DenyUnsupported.Errorf("force_checkpoint: the space has no checkpoints")
	case h.Role(r.Log) != op.Owner:
		return errNotOwner
	}
	if f.Beacons != nil {
		placements = []replica.Placement{{Beacons: f.Beacons, Acks: len(f.Beacons)/2 + 1}}
	}
	if f.Acks != 0 {
		placements = []replica.Placement{{Beacons: placements[len(placements)-1].Beacons, Acks: f.Acks}}
	}
	var beacons []step.Addr
	for _, p := range placements {
		err = p.Check()
		if err != nil {
			return r.Wrap(err)
		}
		beacons = slices.DeleteFunc(beacons, func(b step.Addr) bool { return slices.Contains(p.Beacons, b) })
		beacons = append(beacons, p.Beacons...)
	}
	owner := h.Identity()
	return h.Inquire(r.Log, beacons, func(answers []voting.Introduction) {
		voters, quorum := newestQuorum(placements, answers)
		draft, ok := voting.Force(r.Log, index, voters, quorum)
		if !ok || h.Identity() != owner {
			h.Show(r.ID, unknown{true})
			return
		}
		if h.Role(r.Log) != op.Owner { // the user has resigned meanwhile
			h.Deny(r.ID, errNotOwner)
			return
		}
		err := h.Author(r, draft)
		if err != nil {
			h.Deny(r.ID, err)
		}
	})
}

// newestQuorum returns the answers of the newest placement of which a quorum has answered, or else those of the oldest.
func newestQuorum(placements []replica.Placement, answers []voting.Introduction) (voters []voting.Introduction, quorum int) {
	for _, p := range slices.Backward(placements) {
		isOutside := func(a voting.Introduction) bool { return !slices.Contains(p.Beacons, a.Addr) }
		voters, quorum = slices.DeleteFunc(slices.Clone(answers), isOutside), p.Acks
		if len(voters) >= quorum {
			break
		}
	}
	return voters, quorum
}

var errNotOwner = step.DenyAppRule.Errorf("force_checkpoint: only an owner can force a checkpoint")

// unknown is the reply to a request that too few beacons answered, or that came before this node had caught up.
type unknown struct {
	Unknown bool `cbor:"unknown"`
}
