package graph

import (
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// load loads a snapshot into an empty graph, over a log with these operations in reverse order.
func load(g *Graph, saved []byte, ops []signed) error {
	var past []Authored
	for _, s := range slices.Backward(ops) {
		g.number(s.op)
		past = append(past, Authored{s.op, &s.author})
	}
	return g.Load(saved, func([]op.ID) []Authored { return past })
}

// reloaded returns the graph as the next boot would have it, with all its texts from a snapshot.
func reloaded(t *rapid.T, g *Graph, ops []signed) *Graph {
	saved, again := g.Save(nil, 0), New(all)
	if saved == nil {
		return g
	}
	if g.fullText != nil {
		again.IndexWords()
	}
	if err := load(again, saved, slices.DeleteFunc(slices.Clone(ops), func(s signed) bool { return !g.Has(s.op.ID) })); err != nil {
		t.Fatal(err)
	}
	if again.fullText != nil && len(again.fullText.dirty) > 0 {
		t.Fatal("a loaded index has elements left to read")
	}
	return again
}

// worked returns a snapshot of operations of all kinds.
func worked() (saved []byte, ops []signed) {
	a, r := newAuthor(1), rand.New(rand.NewPCG(1, 2))
	a.graph.IndexWords()
	for _, s := range chat(3) {
		a.receive(s, false)
		ops = append(ops, s)
	}
	for range 30 {
		ops = append(ops, a.random(r.IntN, nil))
	}
	return a.graph.Save(nil, 0), ops
}

// TestSnapshotOfOthers checks that a snapshot is valid only for its own operations, and only for a release that applies
// the same ones (VER-2).
func TestSnapshotOfOthers(t *testing.T) {
	saved, ops := worked()
	if err := load(New(all), saved, ops); err != nil {
		t.Fatal(err)
	}
	if load(New(all), saved, ops[1:]) == nil {
		t.Error("it is loaded without one of its operations")
	}
	if load(New(func(o *op.Operation) bool { return o != ops[len(ops)-1].op }), saved, ops) == nil {
		t.Error("it is loaded by a kernel that does not know one of its operations")
	}
}

func FuzzLoad(f *testing.F) {
	saved, ops := worked()
	f.Add(saved)
	f.Fuzz(func(t *testing.T, saved []byte) {
		g := New(all)
		g.IndexWords()
		if load(g, saved, ops) == nil {
			g.State()
			g.dump()
		}
	})
}
