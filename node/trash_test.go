package node

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestWhoRestores delivers the creation of a vertex by Bob, its deletion and a restoration in every order. The restoration need
// not follow the other two, as a Byzantine author may sign it.
func TestWhoRestores(t *testing.T) {
	for _, c := range []struct {
		name, restorer, kind, vertexType string
		charter                          op.CharterVersion
		wantLive                         bool
	}{
		{"the creator", "bob", op.CreateChannel, "Channel", op.CharterV3, true},
		{"an admin", "dan", op.CreateChannel, "Channel", op.CharterV3, true},
		{"another member", "cat", op.CreateChannel, "Channel", op.CharterV3, false},
		{"charter version 2", "bob", op.CreateChannel, "Channel", op.CharterV2, false},
		{"a type that stays deleted", "bob", "post_hint", "Hint", op.CharterV3, false},
		{"a vertex of no application", "bob", op.GraphEdit, "Task", op.CharterV3, false},
	} {
		g := newStageWith(t, op.Charter{Version: c.charter}, "ann:owner", "bob:member", "cat:member", "dan:admin")
		genesis, _ := g.store.Open(g.genesis)
		sign := func(name string, chain uint64, kind string, m op.Mutation) *op.Operation {
			return g.signedBy(name, chain, op.Draft{Kind: kind, Mutations: []op.Mutation{m}}, genesis)
		}
		creation := sign("bob", 1, c.kind, op.Mutation{Code: op.CreateNode, Type: c.vertexType})
		vertex := op.ElementOf(creation.ID, 0)
		deletion := sign("bob", 2, "dismiss_hint", op.Mutation{Code: op.Delete, Element: vertex})
		restoration := sign(c.restorer, 3, op.RestoreElement, op.Restoration(vertex, []op.Dot{op.DotOf(deletion.ID, 0)}))
		permutations([]*op.Operation{creation, deletion, restoration}, 0, func(order []*op.Operation) {
			g.peers = nil
			p := g.add("eve", wire.V6)
			p.boot()
			p.node.out = &p.out
			for _, o := range order {
				p.node.asHost().Import(p.log(), [][]byte{o.Bytes})
			}
			v, visible := p.node.graphs[p.log()].Get(vertex)
			if !visible || v.Deleted == c.wantLive {
				t.Errorf("%s: visible is %t and deleted %t, want deleted %t", c.name, visible, v.Deleted, !c.wantLive)
			}
		})
	}
}
