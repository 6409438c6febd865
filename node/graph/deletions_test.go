package graph

import (
	"bytes"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// containerHistory returns the creations of two channels, followed by random uses, deletions and restorations of them.
func containerHistory(draw func(n int) int) (ops []signed) {
	a := newAuthor(1)
	name := func(e op.Element) op.Mutation {
		return op.Mutation{Code: op.Register, Element: e, Prop: "name", Value: []byte{byte(draw(20))}}
	}
	for range 2 {
		ops = append(ops, a.write(op.CreateChannel, op.Mutation{Code: op.CreateNode, Type: "Channel"}, name(op.Own(0))))
	}
	var deletions []op.Dot
	for range draw(12) {
		channel := op.ElementOf(ops[draw(2)].op.ID, 0)
		switch draw(5) {
		case 0:
			ops = append(ops, a.write(op.GraphEdit, name(channel)))
		case 1:
			ops = append(ops, a.write(op.SendMessage,
				op.Mutation{Code: op.CreateNode, Type: "Message"},
				op.Mutation{Code: op.CreateRelation, Type: "in", From: op.Own(0), To: channel}))
		case 2:
			ops = append(ops, a.write(op.GraphEdit, op.Mutation{Code: op.Delete, Element: channel}))
			deletions = append(deletions, op.DotOf(ops[len(ops)-1].op.ID, 0))
		default: // it may list deletions of the other channel, and only one kind restores
			some := slices.DeleteFunc(slices.Clone(deletions), func(op.Dot) bool { return draw(3) == 0 })
			slices.SortFunc(some, op.Dot.Compare)
			kind := []string{op.RestoreElement, op.RestoreElement, op.GraphEdit}[draw(3)]
			ops = append(ops, a.write(kind, op.Restoration(channel, some)))
		}
	}
	return ops
}

// TestRestorationsAndPlaceholders applies such a history in any order, while operations lose and regain their effect. The state
// must equal the spec's.
func TestRestorationsAndPlaceholders(t *testing.T) {
	proptest.Check(t, 7000, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		ops, void := containerHistory(draw), map[op.ID]bool{}
		g := New(all)
		g.KeepPlaceholders(func(uint32) bool { return false })
		for _, s := range rapid.Permutation(ops).Draw(t, "order") {
			void[s.op.ID] = draw(3) == 0
			g.Apply(s.op, s.author, void[s.op.ID])
			g.State()
		}
		for range 8 {
			want, err := spec.State(withPlaceholders(ops, void), func(string) bool { return true })
			if err != nil {
				t.Fatal(err)
			}
			if got := g.State(); !bytes.Equal(got, want) {
				t.Fatalf("state differs from the spec's:\n%s", diff(want, got))
			}
			checkIndex(t, g)
			s := ops[draw(len(ops))]
			void[s.op.ID] = !void[s.op.ID]
			if void[s.op.ID] {
				g.SetVoid(s.op)
			} else {
				g.Revive(s.op, s.author)
			}
		}
	})
}

// withPlaceholders converts a containerHistory for the spec.
func withPlaceholders(ops []signed, void map[op.ID]bool) (set []spec.Op) {
	for _, s := range ops {
		channel := op.ElementOf(s.op.ID, 0)
		uses := func(m op.Mutation) bool { return m.To == channel || m.Element == channel && m.Code != op.Delete }
		isUsed := slices.ContainsFunc(ops, func(other signed) bool {
			return !void[other.op.ID] && slices.ContainsFunc(other.op.Mutations, uses)
		})
		x := s.spec(void[s.op.ID])
		if x.Void && isUsed {
			x.Placeholders = []int{0}
		}
		set = append(set, x)
	}
	return set
}
