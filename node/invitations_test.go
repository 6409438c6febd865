package node

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// newReception returns a desk of release 5. Links are named like users, so keyOf gives their keys.
func newReception(t *testing.T, charter op.Charter) desk {
	d := desk{newStageWith(t, charter, "ann:owner", "eve:member", "gus:guest").add("desk", wire.V5)}
	d.boot()
	d.do("ann", "grant", deskFields{"who": []op.Key{keyOf("bob")}, "role": op.Admin})
	return d
}

func inviting(link, level string, uses int) deskFields {
	return deskFields{"key": keyOf(link), "level": level, "expires": time.Hour.Milliseconds(), "uses": uses, "note": link}
}

// applying returns the fields of use_invitation for a user who has a link.
func (d desk) applying(link, user string) deskFields {
	seed, identity := seedOf(link), keyOf(user)
	text := slices.Concat([]byte("lgos-invitation-1"), d.g.space[:], identity[:])
	return deskFields{"key": keyOf(link), "user": identity, "signature": ed25519.Sign(ed25519.NewKeyFromSeed(seed[:]), text)}
}

// denies checks the code of a denial, and the beginning of its reason.
func (d desk) denies(user, do string, fields deskFields, code step.DenialCode, why string) {
	d.g.t.Helper()
	d.signIn(user)
	got := answered(d.g.t, d.peer, step.Denied, do, fields)
	if got["code"] != string(code) || !strings.HasPrefix(got["why"].(string), why) {
		d.g.t.Errorf("%s of %s: got the denial %v, want %s: %s", do, user, got, code, why)
	}
}

// expectInvitations compares a user's view with a list of note:status:number of users.
func (d desk) expectInvitations(user string, limit int, want string) {
	d.g.t.Helper()
	d.signIn(user)
	var got []string
	for _, item := range answered(d.g.t, d.peer, step.Shown, "view_invitations", deskFields{"limit": limit})["invitations"].([]any) {
		x := item.(map[any]any)
		got = append(got, fmt.Sprintf("%s:%s:%d", x["note"], x["status"], len(x["users"].([]any))))
	}
	if strings.Join(got, " ") != want {
		d.g.t.Errorf("%s sees the invitations %q, want %q", user, got, want)
	}
}

func TestInvitations(t *testing.T) {
	for name, charter := range map[string]op.Charter{"plain": {}, "sealed": {Secrecy: op.JoinedHistory}} {
		t.Run(name, func(t *testing.T) { testInvitations(newReception(t, charter)) })
	}
}

func testInvitations(d desk) {
	const create, withdraw, use = "create_invitation", "withdraw_invitation", "use_invitation"
	d.do("ann", create, inviting("admins", "admin", 1))
	d.do("bob", create, inviting("bobs", "guest", 5))
	pair := d.do("ann", create, inviting("pair", "member", 2))
	d.denies("eve", create, inviting("eves", "guest", 1), step.DenyAppRule, "")
	d.denies("bob", create, inviting("more", "admin", 1), step.DenyAppRule, "")
	d.denies("bob", create, inviting("pair", "guest", 1), step.DenyAppRule, "")

	stolen := d.applying("pair", "cat")
	stolen["user"] = keyOf("dan")
	d.denies("bob", use, stolen, step.DenyAppRule, "The signature")
	d.denies("bob", use, d.applying("unknown", "cat"), step.DenyNotFound, "This invitation is not known")
	d.denies("eve", use, d.applying("pair", "cat"), step.DenyAppRule, "Only an admin")
	d.denies("bob", use, d.applying("admins", "cat"), step.DenyAppRule, "Only an owner")

	d.do("bob", use, d.applying("pair", "cat"))
	d.do("bob", use, d.applying("pair", "dan"))
	d.denies("bob", use, d.applying("pair", "fay"), step.DenyAppRule, "This invitation has been used up")
	d.denies("bob", use, d.applying("pair", "dan"), step.DenyNoChange, "You have already")
	d.expectInvitations("bob", 3, "pair:spent:2 bobs:open:0 admins:open:0")
	d.expectInvitations("bob", 2, "bobs:open:0 admins:open:0")
	d.expectInvitations("eve", 3, "")

	d.denies("eve", withdraw, deskFields{"invitation": pair}, step.DenyAppRule, "")
	d.do("bob", withdraw, deskFields{"invitation": pair})
	d.denies("ann", withdraw, deskFields{"invitation": pair}, step.DenyNoChange, "")
	d.denies("ann", use, d.applying("pair", "fay"), step.DenyAppRule, "This invitation was withdrawn")

	d.do("ann", "revoke", deskFields{"who": []op.Key{keyOf("bob")}})
	d.denies("ann", use, d.applying("bobs", "fay"), step.DenyAppRule, "Whoever made")
	d.now.Wall = time.Hour
	d.denies("ann", use, d.applying("admins", "fay"), step.DenyAppRule, "This invitation has expired")
	d.denies("ann", use, d.applying("pair", "cat"), step.DenyNoChange, "You have already")
	d.expectInvitations("ann", 3, "pair:withdrawn:2 bobs:orphaned:0 admins:open:0")
	d.expectInvitations("ann", 2, "pair:withdrawn:2 admins:open:0")
}

func TestForgedInvitations(t *testing.T) {
	d := newReception(t, op.Charter{})
	set := func(e op.Element, prop string, value any) op.Mutation {
		return op.Mutation{Code: op.Register, Element: e, Prop: prop, Value: codec.Encode(value)}
	}
	creation := func(link string) []op.Mutation {
		return []op.Mutation{
			{Code: op.CreateNode, Type: "Invitation"},
			set(op.Own(0), "key", keyOf(link)), set(op.Own(0), "uses", 9), set(op.Own(0), "expires", int64(1<<50)),
		}
	}
	gone := d.do("ann", "create_invitation", inviting("gone", "member", 1))
	d.do("ann", "withdraw_invitation", deskFields{"invitation": gone})
	open := d.do("ann", "create_invitation", inviting("open", "member", 1))
	spent := d.do("ann", "create_invitation", inviting("spent", "member", 1))
	use := d.do("ann", "use_invitation", d.applying("spent", "cat"))
	for _, kind := range []string{"create_invitation", "add_link", op.GraphEdit} {
		d.forgeAs(kind, "eve", creation("eves")...)
		d.forgeAs(kind, "eve", set(open, "withdrawn", true))
		d.forgeAs(kind, "eve", op.Mutation{Code: op.CreateNode, Type: "InvitationUse"}, set(op.Own(0), "key", keyOf("open")))
		for _, user := range []string{"eve", "ann"} {
			d.forgeAs(kind, user, set(gone, "withdrawn", false))
			d.forgeAs(kind, user, set(spent, "uses", 9))
			d.forgeAs(kind, user, set(use, "key", keyOf("open")))
			d.forgeAs(kind, user, op.Mutation{Code: op.Delete, Element: use})
			d.forgeAs(kind, user, op.Mutation{Code: op.Delete, Element: gone})
			d.forgeAs(kind, user, creation("gone")...)
			d.forgeAs(kind, user, creation("spent")...)
		}
	}
	d.expectInvitations("ann", 9, "spent:spent:1 open:open:0 gone:withdrawn:0")
	d.denies("ann", "use_invitation", d.applying("eves", "cat"), step.DenyNotFound, "")
	ordinary := d.forgeAs("add_link", "eve", creation("open")...)
	d.denies("ann", "withdraw_invitation", deskFields{"invitation": ordinary}, step.DenyNotFound, "")
}

func TestDelegates(t *testing.T) {
	d := newReception(t, op.Charter{})
	names := []string{"eve", "gus", "phone", "tablet"}
	name := func(key any) string {
		return names[slices.IndexFunc(names, func(name string) bool {
			k := keyOf(name)
			return bytes.Equal(k[:], key.([]byte))
		})]
	}
	expect := func(user string, limit int, want ...string) {
		t.Helper()
		d.signIn(user)
		var got []string
		for _, item := range answered(t, d.peer, step.Shown, "view_delegates", deskFields{"limit": limit})["delegates"].([]any) {
			x := item.(map[any]any)
			got = append(got, fmt.Sprint(name(x["issuer"]), " to ", name(x["user"]), " as ", x["role"]))
			if x["sole"] == false {
				got[len(got)-1] += ", besides other rights"
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s sees the delegates %q, want %q", user, got, want)
		}
	}
	d.do("eve", "delegate", deskFields{"who": []op.Key{keyOf("phone")}, "role": op.Member})
	d.do("eve", "delegate", deskFields{"who": []op.Key{keyOf("phone")}, "role": op.Guest})
	d.do("gus", "delegate", deskFields{"who": []op.Key{keyOf("tablet")}, "role": op.Guest})
	expect("eve", 9, "eve to phone as member", "gus to tablet as guest")
	expect("phone", 1, "eve to phone as member")
	expect("gus", 9, "gus to tablet as guest")
	expect("tablet", 9, "gus to tablet as guest")
	d.do("eve", "recall", deskFields{"who": []op.Key{keyOf("phone")}})
	expect("ann", 9, "gus to tablet as guest")
	d.do("eve", "delegate", deskFields{"who": []op.Key{keyOf("gus")}, "role": op.Guest})
	expect("eve", 1, "eve to gus as guest, besides other rights")
}
