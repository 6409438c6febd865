package remoteapi

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/api/graphapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// viewQuorum shows the sorted ids of the operations on an element, as read from a quorum of beacons (REP-5). From then
// on, local views reflect these operations too.
func viewQuorum(h Host, r module.Request) error {
	e, _, err := graphapi.DecodeTarget(r)
	if err != nil {
		return err
	}
	if module.Sealed(r.Log) {
		return step.DenyUnsupported.Errorf("view_quorum: beacons cannot read the elements of a sealed space")
	}
	err = checkNotPrivate(h, r.Log, e)
	if err != nil {
		return err
	}
	return h.Quorums().Read(r.Log.ID, e, h.Now(), func(entries []*journal.Entry) {
		err := checkNotPrivate(h, r.Log, e) // the read may have fetched the element's creation
		if err != nil {
			h.Deny(r.ID, err)
			return
		}
		ids := make([]op.ID, len(entries))
		for i, x := range entries {
			ids[i] = x.Op.ID
		}
		slices.SortFunc(ids, op.ID.Compare)
		h.Show(r.ID, map[string]any{"ops": ids})
	}, func() { showUnknown(h, r) })
}

// checkNotPrivate denies the read of an element that the log shows to be private.
func checkNotPrivate(h Host, log *journal.Log, e op.Element) error {
	if h.TakesPrivateWrites(log, e) {
		return step.DenyUnsupported.Errorf("view_quorum: beacons cannot read the elements of a private room")
	}
	return nil
}

// placeSpace moves a space to other beacons, or replaces some of them (REP-2).
func placeSpace(h Host, r module.Request) error {
	var to struct {
		Beacons []step.Addr `cbor:"beacons"`
		Acks    int         `cbor:"acks"`
	}
	if err := r.Decode(&to); err != nil {
		return err
	}
	requester := h.Identity()
	if h.Role(r.Log) != op.Owner {
		return step.DenyAppRule.Errorf("place_space: only an owner can move a space")
	}
	return h.Quorums().Propose(r.Log.ID, replica.Placement(to), h.Now(), func(d op.Draft) {
		if h.Identity() != requester { // another user has signed in meanwhile
			showUnknown(h, r)
		} else if err := h.Author(r, d); err != nil {
			h.Deny(r.ID, err)
		}
	}, func() { showUnknown(h, r) })
}

// showUnknown replies to a request that did not complete, usually because too few beacons responded.
func showUnknown(h Host, r module.Request) { h.Show(r.ID, map[string]any{"unknown": true}) }
