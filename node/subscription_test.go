package node

import (
	"bytes"
	"fmt"
	"math"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// desk is one node at which the users of a test take turns.
type desk struct{ *peer }

type deskFields = map[string]any

func newDesk(t *testing.T, founders ...string) desk {
	d := desk{newStage(t, founders...).add("desk", 4)}
	d.boot()
	return d
}

// try makes a user's write, and returns the element that it creates or the code of its denial.
func (d desk) try(user, do string, fields deskFields) (created op.Element, denial step.DenialCode) {
	d.signIn(user)
	d.ask(2, do, fields)
	for _, e := range d.out.List {
		var body step.Denial
		if r, ok := e.(*step.Reply); ok && r.Status == step.Denied && cbor.Unmarshal(r.Body, &body) == nil {
			return created, body.Code
		}
	}
	d.g.settle()
	return op.ElementOf(d.log().Op(uint32(d.log().Count()-1)).ID, 0), ""
}

// do is try for a write that must be accepted.
func (d desk) do(user, do string, fields deskFields) op.Element {
	d.g.t.Helper()
	created, denial := d.try(user, do, fields)
	if denial != "" {
		d.g.t.Fatalf("%s of %s was denied: %s", do, user, d.g.said[len(d.g.said)-1])
	}
	return created
}

// forge imports an operation that no request would make.
func (d desk) forge(user string, mutations ...op.Mutation) op.Element {
	return d.forgeAs("define_role", user, mutations...)
}

// forgeAs is forge with a kind.
func (d desk) forgeAs(kind, user string, mutations ...op.Mutation) op.Element {
	n := d.log().Count()
	o := d.g.signedBy(user, uint64(n), op.Draft{Kind: kind, Mutations: mutations}, d.log().Op(uint32(n-1)))
	d.node.out = &d.out
	if d.node.asHost().Import(d.log(), [][]byte{o.Bytes}) != 1 {
		d.g.t.Fatal("the forged operation was not admitted")
	}
	return op.ElementOf(o.ID, 0)
}

// see returns a part of a user's view_access.
func (d desk) see(user string, path ...any) (part any) {
	d.signIn(user)
	part = answered(d.g.t, d.peer, step.Shown, "view_access", nil)[path[0].(string)]
	for _, key := range path[1:] {
		if i, isIndex := key.(int); isIndex {
			part = part.([]any)[i]
		} else {
			part = part.(map[any]any)[key]
		}
	}
	return part
}

func (d desk) expect(what, want, user string, path ...any) {
	d.g.t.Helper()
	if got := fmt.Sprint(d.see(user, path...)); got != want {
		d.g.t.Errorf("%s: %v is %s, want %s", what, path, got, want)
	}
}

// grant sends ready-made fields for a user.
func (d desk) grant(ready any, to string) {
	fields := deskFields{"who": []op.Key{keyOf(to)}}
	for name, value := range ready.(map[any]any) {
		fields[name.(string)] = value
	}
	d.do("ann", "grant", fields)
}

// TestPoliciesOnApplications grants roles whose policies name the applications' kinds, types, fields and subtrees.
func TestPoliciesOnApplications(t *testing.T) {
	d := newDesk(t, "ann:owner")
	hall, yard := d.do("ann", "create_channel", deskFields{"name": "hall"}), d.do("ann", "create_channel", deskFields{"name": "yard"})
	note := d.do("ann", "post_hint", deskFields{"about": hall, "kind": "note", "value": 1})
	for i, c := range []struct {
		clause deskFields
		want   string // which of the requests below are permitted
	}{
		{deskFields{"types": []string{"Hint", "about"}}, "yy----"},
		{deskFields{"kinds": []string{"add_link"}, "types": []string{"Hint", "about", "Reference", "link_from", "link_to"}}, "---yy-"},
		{deskFields{"kinds": []string{"post_hint"}}, "------"},
		{deskFields{"under": hall}, "y--y--"},
		{deskFields{"types": []string{"UserIdentity"}, "fields": []string{"name"}}, "--y---"},
	} {
		user := fmt.Sprint("user", i)
		d.do("ann", "grant", deskFields{"who": []op.Key{keyOf(user)}, "role": 2, "epoch": i + 1})
		d.do(user, "set_profile", deskFields{"name": user})
		d.do("ann", "begin_epoch", deskFields{"epoch": i + 1})
		policy := d.do("ann", "define_policy", deskFields{"name": user, "clauses": []deskFields{c.clause}})
		d.do("ann", "define_role", deskFields{"name": user, "level": "member", "policy": policy})
		d.grant(d.see("ann", "roles", 0, "grant"), user)
		d.expect("the grant's name", user, user, "me", "grants", 0, "named")
		got := ""
		for _, r := range []struct {
			do     string
			fields deskFields
		}{
			{"post_hint", deskFields{"about": hall, "kind": "note", "value": 2}},
			{"post_hint", deskFields{"about": yard, "kind": "note", "value": 2}},
			{"set_profile", deskFields{"name": "x"}},
			{"add_link", deskFields{"from": hall, "to": note}},
			{"add_link", deskFields{"from": hall, "to": yard}},
			{"set_profile", deskFields{"name": "x", "about": "y"}},
		} {
			_, denial := d.try(user, r.do, r.fields)
			got += map[step.DenialCode]string{"": "y", step.DenyRights: "-"}[denial]
		}
		if got != c.want {
			t.Errorf("clause %v permits %s, want %s", c.clause, got, c.want)
		}
	}
	for _, clauses := range [][]deskFields{{}, {{}}, {{"type": []string{"Hint"}}}, {{"types": []string{}, "under": hall}}, {{"under": op.Element{}}}} {
		if _, denial := d.try("ann", "define_policy", deskFields{"name": "wide", "clauses": clauses}); denial != step.DenyInvalid {
			t.Errorf("clauses %v: got the denial %q, want invalid", clauses, denial)
		}
	}
}

func TestForgedAccessElements(t *testing.T) {
	d := newDesk(t, "ann:owner", "eve:member")
	create := func(vertexType string) op.Mutation { return op.Mutation{Code: op.CreateNode, Type: vertexType} }
	relate := func(name string, to op.Element) op.Mutation {
		return op.Mutation{Code: op.CreateRelation, Type: name, From: op.Own(0), To: to}
	}
	set := func(e op.Element, prop string, value any) op.Mutation {
		raw, _ := cbor.Marshal(value)
		return op.Mutation{Code: op.Register, Element: e, Prop: prop, Value: raw}
	}
	profile := d.do("eve", "set_profile", deskFields{"name": "Eve"})
	d.forge("ann", set(profile, "name", "Evil"))
	d.expect("an owner writes another's profile", "Eve", "eve", "me", "name")

	broken := d.forge("ann", create("Policy"), set(op.Own(0), "clauses", []any{}))
	d.do("ann", "define_role", deskFields{"name": "broken", "level": "member", "policy": broken})
	d.expect("a policy without clauses", "<nil>", "ann", "roles", 0, "grant")

	policy := d.do("ann", "define_policy", deskFields{"name": "hints", "clauses": []deskFields{{"types": []string{"Hint"}}}})
	role := d.do("ann", "define_role", deskFields{"name": "reviewer", "level": "member", "policy": policy})
	plan := d.do("ann", "define_plan", deskFields{"name": "season", "role": role, "price": 5, "currency": "EUR", "epochs": 1})
	d.grant(d.see("ann", "plans", 0, "grant"), "bob")
	paid := d.do("ann", "record_subscription", deskFields{"plan": plan, "user": keyOf("bob")})
	d.forge("eve", create("Cancellation"), relate("cancels", paid))
	d.expect("another user cancels", "active", "bob", "subscriptions", 0, "status")
	d.expect("the renewal", "2", "bob", "subscriptions", 0, "renew", "epoch")
	d.expect("another user's subscriptions", "[]", "eve", "subscriptions")

	granted := d.see("bob", "subscriptions", 0, "access", "op")
	d.forge("ann", create("Subscription"), set(op.Own(0), "holder", keyOf("bob")), set(op.Own(0), "grant", granted))
	if id := d.see("bob", "subscriptions", 0, "id"); !bytes.Equal(id.([]byte), paid[:]) {
		t.Error("a second record of one grant counts")
	}
	d.forge("ann", create("Subscription"), set(op.Own(0), "holder", keyOf("eve")), set(op.Own(0), "grant", granted))
	d.expect("a record of another user's grant", "ended", "eve", "subscriptions", 0, "status")

	far := d.see("ann", "plans", 0, "grant").(map[any]any)
	far["epoch"] = uint64(math.MaxUint64)
	d.grant(far, "bob")
	d.do("ann", "record_subscription", deskFields{"plan": plan, "user": keyOf("bob")})
	d.expect("the last epoch", "<nil>", "bob", "subscriptions", 0, "renew")

	d.forge("ann", op.Mutation{Code: op.Delete, Element: policy}) // as a node of release 4 may
	d.expect("a deleted policy", "<nil>", "ann", "plans", 0, "grant")
	d.expect("a grant of a deleted policy", "active", "bob", "subscriptions", 0, "status")
}

// TestGenericElementsStayOutOfApplications checks Rule.Since: what generic requests create under an application's names keeps
// its effect and is no part of the application, and they cannot change what is.
func TestGenericElementsStayOutOfApplications(t *testing.T) {
	d := newDesk(t, "ann:owner", "bob:member")
	role := d.do("ann", "define_role", deskFields{"name": "reader", "level": "guest"})
	generic := d.do("bob", "graph_create", deskFields{"type": "Policy"})
	d.do("bob", "graph_set", deskFields{"element": generic, "prop": "color", "value": "red"})
	d.do("bob", "graph_relate", deskFields{"type": "limited_by", "from": role, "to": generic})
	if g := d.node.graphs[d.log()]; len(g.ByType("Policy")) != 1 || len(g.Outgoing(role, "limited_by")) != 1 {
		t.Error("the generic elements have no effect")
	}
	d.expect("a generic vertex", "[]", "ann", "policies")
	d.expect("a generic relation", "map[role:1]", "ann", "roles", 0, "grant")
	if _, denial := d.try("ann", "delete_policy", deskFields{"policy": generic}); denial != step.DenyNotFound {
		t.Errorf("the application deletes a generic vertex: got the denial %q", denial)
	}
	space := d.do("ann", "configure_space", deskFields{"title": "club"})
	_, deleted := d.try("ann", "graph_delete", deskFields{"element": role})
	_, written := d.try("ann", "graph_set", deskFields{"element": space, "prop": "title", "value": "x"})
	if deleted != step.DenyAppRule || written != step.DenyAppRule {
		t.Errorf("generic requests on an application's elements: got the denials %q and %q", deleted, written)
	}
}
