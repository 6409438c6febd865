package graph

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
)

// TestValuesEqualRead maintains value indexes through edits of all types, invalidations and index evictions. For every
// value ever written, the index must agree with a full scan (I8).
func TestValuesEqualRead(t *testing.T) {
	found := 0
	proptest.Check(t, 6500, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		a := newAuthor(1)
		g, ever := a.graph, map[string]bool{}
		var ops []signed
		for range 2 + draw(30) {
			if ops = append(ops, a.random(draw, ops)); draw(5) == 0 {
				g.SetVoid(ops[draw(len(ops))].op)
			} else if s := ops[draw(len(ops))]; draw(2) == 0 {
				g.Revive(s.op, s.author)
			}
			for i := range draw(maxValueIndexes + 2) {
				g.withValue(fmt.Sprint(i), nil)
			}
			p, all := prop(draw), g.candidates(&selector{})
			for _, e := range all {
				for _, v := range g.valuesOf(e, p) {
					ever[string(v)] = true
				}
			}
			for v := range ever {
				want := slices.DeleteFunc(slices.Clone(all), func(e uint32) bool {
					return !slices.ContainsFunc(g.valuesOf(e, p), func(x cbor.RawMessage) bool { return bytes.Equal(x, []byte(v)) })
				})
				got := g.withValue(p, []byte(v))
				if found += len(got); !slices.Equal(got, want) || len(g.valueIndexes) > maxValueIndexes {
					t.Fatalf("%s = %x: %v by one of %d indexes, %v without", p, v, got, len(g.valueIndexes), want)
				}
			}
		}
	})
	if found == 0 {
		t.Error("nothing was found")
	}
}

// BenchmarkValues queries a day of a space for one text: in a named property, which is indexed, and in any, which is
// not.
func BenchmarkValues(b *testing.B) {
	g := New(all)
	for _, s := range chat(10_000) {
		g.Apply(s.op, s.author, false)
	}
	messages := g.byType[g.symbols["message"]]
	e := messages[len(messages)-1]
	for _, prop := range []string{"text", ""} {
		b.Run("prop="+prop, func(b *testing.B) {
			q := &Query{from: selector{kind: "message", where: []condition{{prop: prop, operator: "=", raw: g.valuesOf(e, "text")[0]}}}}
			for b.Loop() {
				if g.touch(e); len(g.Ask(q).Elements) == 0 {
					b.Fatal("the message is not found")
				}
			}
		})
	}
}
