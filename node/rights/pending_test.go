package rights

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestPendingAcceptance checks that a key whose link is still being committed keeps only what its user has delegated.
func TestPendingAcceptance(t *testing.T) {
	for _, offered := range []Role{Guest, Member} {
		g := newStage()
		g.found("ann owner\nbob member\nphone none", op.Charter{Version: op.CharterV3, Delegation: true})
		ann, bob, phone := g.player("ann"), g.player("bob"), g.player("phone")
		key := phone.Identity()
		byAnn := Change(op.RightsDelegate, op.Change{Who: []op.Key{key}, Role: Member})
		offer := Change(op.RightsDelegate, op.Change{Who: []op.Key{key}, Role: offered, Device: true})
		g.receive(phone, g.sign(ann, "delegation", byAnn, nil).Bytes)
		g.receive(phone, g.sign(bob, "offer", offer, nil).Bytes)
		acceptance := Change(op.RightsAccept, op.Change{Who: []op.Key{bob.Identity()}})
		pending := []*op.Operation{g.sign(phone, "acceptance", acceptance, nil)}

		write := g.draft("write", nil, "")
		if got, want := phone.rights.PendingForbids(phone.log, key, pending, &write), offered < Member; got != want {
			t.Errorf("offered %v: the acceptance forbids a write: got %v, want %v", offered, got, want)
		}
		if !phone.rights.May(phone.log, key, &write) {
			t.Errorf("offered %v: the key may not write although its acceptance is not admitted", offered)
		}
	}
}
