package crdt

import (
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestPlacementInDrafts checks that the patches of one edit get the marks that they would get one by one, and that an
// edit of a version ignores later marks and edits.
func TestPlacementInDrafts(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 400 {
		steps := drawMarkSteps(t, r, 14)
		var together, apart, later markedText
		for i, s := range steps {
			if later.play(t, s); i < 9 {
				together.play(t, s)
				apart.play(t, s)
			}
		}
		var patches []Patch
		for range 5 {
			p := Patch{Pos: r.IntN(apart.Len() + 1), Insert: "XY"[:r.IntN(3)]}
			p.Del = r.IntN(min(3, apart.Len()-p.Pos) + 1)
			patches = append(patches, p)
			apart.edit(t, Patch{Pos: p.Pos, Del: p.Del})
			apart.edit(t, Patch{Pos: p.Pos, Insert: p.Insert})
		}
		want, _ := together.Edit(nil, patches)
		got, err := later.Edit(func(o *op.Operation) bool { return o.Seq <= 9 }, patches)
		if d := cmp.Diff(want, got); err != nil || d != "" {
			t.Fatalf("%v against the first 9 of %v: %v %s", patches, steps, err, d)
		}
		if together.edit(t, patches...); together.show() != apart.show() {
			t.Fatalf("%v after %v: %q in one edit, %q in many", patches, steps[:9], together.show(), apart.show())
		}
	}
}

// TestPlacementAtTheEnd checks that a growing mark on the deleted end of a text does not count as a right neighbour's.
func TestPlacementAtTheEnd(t *testing.T) {
	cases := map[string]struct {
		edits []Patch
		want  string
	}{
		"replaced":           {[]Patch{{1, 3, "X"}}, "aX .. u."},
		"deleted and typed":  {[]Patch{{1, 3, ""}, {1, 0, "X"}}, "aX .. u."},
		"before a neighbour": {[]Patch{{1, 2, "X"}}, "aXd ... uuu"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			var x markedText
			x.play(t, markStep{Text: "abcd"})
			x.play(t, markStep{At: 0, N: 2, Name: "link", Text: "u"})
			growing, err := x.Mark(3, 1, true)
			if err != nil {
				t.Fatal(err)
			}
			x.commit(op.Mutation{Code: op.TextMark, Key: "link", Value: []byte("\x61u"), Edits: []op.TextEdit{growing}})
			for _, p := range c.edits {
				x.edit(t, p)
			}
			if got := x.show(); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
