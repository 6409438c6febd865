package graph

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"pgregory.net/rapid"
)

// TestLaterMutations corrupts mutations with schema 2 codes. Schema 1 releases admit them whatever they contain, so
// newer releases must too (VER-4). Such a mutation takes effect if it is well-formed by the spec's rules; otherwise its
// whole operation is a no-op.
func TestLaterMutations(t *testing.T) {
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		t.Fatal(err)
	}
	device := ed25519.NewKeyFromSeed(make([]byte, 32))
	store, sound := op.NewStore(1<<24), 0
	proptest.Check(t, 24_000, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		one, two := bytes.Repeat([]byte{1}, 33), bytes.Repeat([]byte{2}, 33)
		m := [][]any{
			{10, 0, "p", "value", []any{one, two}},
			{11, 0, "p", "key", "value", []any{one}},
			{12, 0, "p", "key", []any{}},
			{13, 0, "p", one, 0, "value"},
			{14, 0, "p", one},
			{15, 0, "p", nil, nil, "value"},
			{16, 0, "p", one, nil, two},
			{17, 0, "p", one, "value"},
			{18, 0, "p", one},
			{19, 0, "body", "bold", true, nil, nil},
			{19, 0, "body", "bold", true, []any{one[:32], 0}, []any{one[:32], 1}},
			{19, 0, "body", "bold", true, 2, 5}, // at the operation's own characters
		}[draw(12)]
		listed := make([]int, 33)
		odd := []any{nil, []any{listed}, make([]byte, 253), make([]byte, 254), []any{one[:32], 1 << 17}, []any{one[:32], 7}, []any{one, 7}, []any{one[:32], "x"}, 0, 1, 2, uint64(1) << 32, -1, "", "x", one, one[:32], []any{}, []any{one, one}, []any{two, one}, []any{one, two}, []any{nil}, []any{0}, make([]byte, 4093), make([]byte, 4094), map[int]any{0: 1}, true}
		for range draw(3) {
			switch at := 1 + draw(len(m)-1); draw(6) {
			case 0:
				m = slices.Delete(m, at, at+1)
			case 1:
				m = slices.Insert(m, at, odd[draw(len(odd))])
			default:
				m[at] = odd[draw(len(odd))]
			}
			if len(m) < 2 {
				break
			}
		}
		kind := []string{op.StructureEdit, op.StructureEdit, op.StructureEdit, "add_link", op.GraphEdit, op.AddReaction}[draw(6)]
		item := []any{15, 0, "p", nil, nil, "item"}
		body, err := mode.Marshal(map[int]any{0: kind, 1: []any{[]any{0, "doc"}, item, []any{7, 0, "body", []any{[]any{0, nil, nil, "text"}}}, m, []any{3, 0, "title", 8}}})
		if err != nil {
			t.Fatal(err)
		}
		schema, _ := op.SchemaOf(kind)
		h := op.Header{Format: 1, Device: op.KeyOf(device), Seq: 2, Prev: op.ID{1}, Clock: 2, Schema: schema}
		o, err := store.Open(op.Sign(h, body, device))
		if err != nil || o.Fault != "" {
			t.Fatalf("%v is refused: %v", m, err)
		}
		g := New(all)
		g.Apply(o, op.Key{}, false)
		want, err := spec.State([]spec.Op{{ID: o.ID, Seq: 2, Clock: 2, Body: body}}, func(string) bool { return true })
		if err != nil {
			t.Fatal(err)
		}
		if got := g.State(); !bytes.Equal(got, want) {
			t.Fatalf("%s with %v: %s", kind, m, diff(want, got))
		}
		if o.Known {
			sound++
		}
	})
	if sound == 0 {
		t.Error("none of them was well made")
	}
}
