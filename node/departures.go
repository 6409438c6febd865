package node

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A departure from a space or a room invalidates its user's concurrent writes, such as those from another device that this node
// lacks. So one that asks for the reply final is validated and signed only once the node has all that is durable.

// mustCatchUp reports whether a request is such a departure, in a space with beacons.
func (n *Node) mustCatchUp(r module.Request) bool {
	return n.checkpoints.wantFinal[r.ID] != nil && n.isDeparture(r) && n.quorums.Placements(r.Log.ID) != nil
}

// isDeparture reports whether a request removes its own user, and nobody else.
func (n *Node) isDeparture(r module.Request) bool {
	me := n.keys.Identity()
	switch r.Name {
	case "revoke":
		var f struct {
			Who [][]byte `cbor:"who"`
		}
		err := codec.Lenient.Decode(r.Body, &f)
		isOther := func(key []byte) bool { return !bytes.Equal(key, me[:]) }
		return err == nil && len(f.Who) > 0 && !slices.ContainsFunc(f.Who, isOther)
	case "remove_room_member":
		var f struct {
			User []byte `cbor:"user"`
		}
		err := codec.Lenient.Decode(r.Body, &f)
		user := n.rights.Roster(r.Log).User(me)
		return err == nil && bytes.Equal(f.User, user[:])
	}
	return false
}

// departAfterCatchUp serves a departure once the beacons have answered. Later requests do not wait for it.
func (n *Node) departAfterCatchUp(w queuedWrite) error {
	depart := func() {
		n.writeQueue = append(n.writeQueue, w)
		n.serveQueuedWrites()
	}
	giveUp := func() {
		n.deny(w.ID, step.DenyNoQuorum.Errorf("%s: too few beacons answered; try again, or leave without final and lose your writes that this node lacks", w.Name))
	}
	return n.quorums.CatchUp(w.Log.ID, n.now.Mono, depart, giveUp)
}

// recallBeforeLeaving recalls the user's linked devices, if a draft gives up its role. Their delegations would outlast that, and
// the next grant would let them back in. The departure cannot name them itself: with another name it would be none.
func (n *Node) recallBeforeLeaving(l *journal.Log, d *op.Draft, request uint64) error {
	if d.Kind != op.RightsRevoke {
		return nil
	}
	me := n.keys.Identity()
	change, _ := op.ChangeOf(d.Kind, d.Args)
	keeps, _ := op.RemainderOf(d.Args)
	if keeps != op.None || op.Resigns(d.Args) || !slices.Contains(change.Who, me) {
		return nil
	}
	const maxRecalled = 1024 // in one operation
	for devices := range slices.Chunk(n.rights.Roster(l).Devices(me), maxRecalled) {
		recall := rights.Change(op.RightsRecall, op.Change{Who: devices})
		n.followOwnChains(l, &recall, request)
		if err := n.author(l.ID, &recall, replica.Unasked); err != nil {
			return err
		}
	}
	return nil
}

// followOwnChains makes a write that asks for the reply final follow its user's newest chains, if it cannot name all heads.
func (n *Node) followOwnChains(l *journal.Log, d *op.Draft, request uint64) {
	if n.checkpoints.wantFinal[request] == nil || len(l.Heads()) <= op.MaxDeps {
		return
	}
	user := n.rights.Roster(l).User(n.keys.Identity())
	followed := map[uint32]bool{}
	for _, e := range slices.Backward(l.Entries) {
		if len(followed) == op.MaxDeps/4 { // the rest is for what the draft names
			return
		}
		if *l.User(e) == user && !followed[e.Chain] {
			followed[e.Chain] = true
			d.About = append(slices.Clip(d.About), e.Op.ID)
		}
	}
}
