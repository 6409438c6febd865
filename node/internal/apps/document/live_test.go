package document

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// scrawl commits an edit of a body that ignores the borders of blocks, as a Byzantine author may.
func (r *replica) scrawl(t *testing.T, random *rand.Rand, document op.Element) {
	var d op.Draft
	r.WithText(document, Body, nil, func(body *crdt.Text) {
		at := random.IntN(body.Len())
		n := 1 + random.IntN(min(body.Len()-at, []int{2, 2, 2, 90}[random.IntN(4)]))
		m := op.Mutation{Code: op.Text, Element: document, Prop: Body}
		var err error
		switch choice := random.IntN(12); {
		case choice < 1: // as if it were erased
			m.Edits, err = body.Edit(nil, []crdt.Patch{{Pos: at, Insert: "  "}, {Pos: at, Del: 2}})
		case choice < 5:
			m.Edits, err = body.Edit(nil, []crdt.Patch{{Pos: at, Insert: "aж c"}})
		case choice < 7:
			m.Edits, err = body.Edit(nil, []crdt.Patch{{Pos: at, Del: min(n, 3)}})
		case choice < 8:
			leaf := CreateBlock(&d, Paragraph, nil, document, "")
			m.Edits, err = body.Edit(nil, []crdt.Patch{{Pos: at, Insert: Marker(leaf)}})
		default:
			mark := Mark{Type: Link, Attrs: Attrs{"href": strings.Repeat("x", 1+op.MaxMark*random.IntN(2))}}
			m.Code = op.TextMark
			m.Key = mark.Type
			m.Value = codec.Encode(nil)
			if choice > 8 {
				m.Value = MarkValue(&d, document, mark)
			}
			m.Edits = make([]op.TextEdit, 1)
			m.Edits[0], err = body.Mark(at, n, choice%2 == 0)
		}
		if err != nil {
			t.Fatal(err)
		}
		d.Add(m)
	})
	r.commit(t, &d)
}

// TestLiveTreeEqualsTreeFromScratch also applies operations before those that they refer to.
func TestLiveTreeEqualsTreeFromScratch(t *testing.T) {
	for seed := range uint64(40) {
		random, author := rand.New(rand.NewPCG(seed, 0)), newReplica()
		paragraphs := slices.Repeat([]Node{NewParagraph("a few words")}, 12)
		document := author.write(t, NewBlock(Doc, append(paragraphs, NewBlock(Blockquote, NewParagraph("quoted")))...))
		for range 50 {
			author.scrawl(t, random, document)
		}
		later := author.log[1:]
		for range seed % 4 * 5 {
			i, k := random.IntN(len(later)), random.IntN(len(later))
			later[i], later[k] = later[k], later[i]
		}

		g := newReplica().Graph
		source := func(op.Element) *graph.Graph { return g }
		describe := func() Line { return Line{Document: document, Schema: ChangesSchema - seed/4%5/4} }
		var live LiveTree
		for i, o := range author.log {
			g.Apply(o, op.Key{}, false)
			live.Follow(source, o)
			if random.IntN(3) == 0 {
				continue
			}
			checkAgainstScratch(t, fmt.Sprintf("seed %d, operation %d", seed, i), &live, source, describe())
		}
	}
}

func checkAgainstScratch(t *testing.T, when string, live *LiveTree, source Source, line Line) {
	live.WithCopy(source, func() Line { return line }, func(copied *Tree, _ *crdt.Text) {
		if !reflect.DeepEqual(copied, live.tree) {
			t.Fatalf("%s: the copy differs from the tree", when)
		}
	})
	got := live.tree
	place := func(b *Block) [5]any { return [...]any{b.ID, b.Parent.ID, b.StoredParent, b.Misplaced, b.Tentative} }
	NewLayout(source, line).WithTree(source, func(want *Tree, body *crdt.Text) {
		if !bytes.Equal(codec.EncodeNilAsEmpty(got.Root.Container()), codec.EncodeNilAsEmpty(want.Root.Node())) {
			t.Fatalf("%s: the content is\n%v, want\n%v", when, got.Root.Node(), want.Root.Node())
		}
		for k, leaf := range got.Leaves {
			other := want.Leaves[k]
			sameText := bytes.Equal(leaf.Characters(), CharactersOf(body, other)) && leaf.Words() == len(strings.Fields(other.Text))
			samePlace := reflect.DeepEqual(leaf.Runs, other.Runs) && reflect.DeepEqual(leaf.Segments, other.Segments)
			if !sameText || !samePlace || place(leaf) != place(other) {
				t.Fatalf("%s: leaf %d is %+v, want %+v", when, k, leaf, other)
			}
		}
	})
}

func TestLiveTreeFollowsMarkInDeletedDocument(t *testing.T) {
	r := newReplica()
	document := r.write(t, NewBlock(Doc, NewParagraph("one"), NewParagraph("two")))
	source := func(op.Element) *graph.Graph { return r.Graph }
	var live LiveTree
	live.Read(source, func() Line { return Line{Document: document, Schema: ChangesSchema} }, true)
	var deletion, mark op.Draft
	r.WithText(document, Body, nil, func(body *crdt.Text) {
		bounds, err := body.Mark(1, 2, false)
		if err != nil {
			t.Fatal(err)
		}
		mark.Add(op.Mutation{Code: op.TextMark, Element: document, Prop: Body, Key: Link, Value: codec.Encode(nil), Edits: []op.TextEdit{bounds}})
	})
	deletion.Add(op.Mutation{Code: op.Delete, Element: document})
	r.commit(t, &deletion)
	r.commit(t, &mark)
	live.Follow(source, r.log[len(r.log)-1])
	if live.current {
		t.Error("the tree counts as current, although its text is gone")
	}
}
