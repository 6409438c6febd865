package node

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestPendingOperationsForbidLaterWrites makes a write while the node is still committing a change of rights that forbids it.
// The write would follow that change, so the node must deny it, and must not sign what its own admission then refuses.
func TestPendingOperationsForbidLaterWrites(t *testing.T) {
	type request struct {
		user, do string
		fields   deskFields
	}
	bob, cat := []op.Key{keyOf("bob")}, []op.Key{keyOf("cat")}
	beginEpoch := request{"ann", "begin_epoch", deskFields{"epoch": 1}}
	createChannel := request{"bob", "create_channel", deskFields{"name": "hall"}}
	for _, c := range []struct {
		name           string
		pending, write request
		want           step.DenialCode
	}{
		{"delegation that ends with the epoch", beginEpoch, request{"ann", "delegate", deskFields{"who": cat, "role": 2, "epoch": 1}}, step.DenyRights},
		{"delegation that outlasts the epoch", beginEpoch, request{"ann", "delegate", deskFields{"who": cat, "role": 2, "epoch": 2}}, ""},
		{"narrowing that ends with the epoch", beginEpoch, request{"ann", "narrow", deskFields{"who": cat, "role": 1, "epoch": 1}}, step.DenyRights},
		{"write of an admin who removes itself", request{"bob", "revoke", deskFields{"who": bob}}, createChannel, step.DenyRights},
		{"write of an admin who removes another user", request{"bob", "revoke", deskFields{"who": []op.Key{keyOf("dan")}}}, createChannel, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := desk{newStageWith(t, op.Charter{Delegation: true, Version: op.CharterV2}, "ann:owner", "bob:admin", "dan:member").add("desk", wire.Newest)}
			d.boot()
			before := d.log().Count()
			d.signIn(c.pending.user)
			d.ask(3, c.pending.do, c.pending.fields)
			if len(d.node.journal.Pending(d.log())) != 1 {
				t.Fatalf("%s is not being committed: %v", c.pending.do, d.g.said)
			}
			d.signIn(c.write.user)
			outcome := d.burst(deskWrite{c.write.do, c.write.fields})
			got, want, wantOps := outcome(), string(c.want), before+1
			if c.want == "" {
				want, wantOps = "ok", before+2
			}
			if got != want || d.log().Count() != wantOps {
				t.Errorf("want %q and %d operations, got %q and %d: %v", want, wantOps, got, d.log().Count(), d.g.said)
			}
		})
	}
}

// TestChangesOfRolesAwaitResignation checks that an owner who is resigning keeps an admin's rights, and no more.
func TestChangesOfRolesAwaitResignation(t *testing.T) {
	d := desk{newStageWith(t, op.Charter{Version: op.CharterV3}, "ann:owner", "bob:owner").add("desk", wire.Newest)}
	d.boot()
	d.signIn("ann")
	cat := []op.Key{keyOf("cat")}
	outcomes := d.burst(
		deskWrite{"demote", deskFields{"who": []op.Key{keyOf("ann")}, "role": op.Admin}},
		deskWrite{"grant", deskFields{"who": cat, "role": op.Member}},
		deskWrite{"grant", deskFields{"who": cat, "role": op.Admin}},
		deskWrite{"revoke", deskFields{"who": cat}})
	if got, want := outcomes(), "ok ok rights ok"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
