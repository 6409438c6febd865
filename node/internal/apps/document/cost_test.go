package document

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestNewBlockCostsNoOther counts the allocations for two splits, of which the later one arrives first.
func TestNewBlockCostsNoOther(t *testing.T) {
	const measured = 4 // pairs
	cost := func(blocks int) float64 {
		author := newReplica()
		document := author.write(t, NewBlock(Doc, NewParagraph("one"), NewParagraph("two")))
		for i := range blocks {
			var d op.Draft
			author.WithText(document, Body, nil, func(body *crdt.Text) {
				at, leaf := []int{2, body.Len() - 1}[i%2], CreateBlock(&d, Paragraph, nil, document, "")
				edits, _ := body.Edit(nil, []crdt.Patch{{Pos: at, Insert: Terminator + Marker(leaf) + "text"}, {Pos: at, Del: 1}})
				d.Add(op.Mutation{Code: op.Text, Element: document, Prop: Body, Edits: edits})
			})
			Record(&d, document, Change{Action: Create, To: document})
			author.commit(t, &d)
		}
		g, rest := newReplica().Graph, author.log
		source := func(op.Element) *graph.Graph { return g }
		line := Line{Document: document, Schema: ChangesSchema, Cache: new(Cache), Saw: func(_, _ op.ID) bool { return true }}
		var live LiveTree
		receive := func(operations ...*op.Operation) {
			for _, o := range operations {
				g.Apply(o, op.Key{}, false)
				live.Follow(source, o)
			}
			live.Read(source, func() Line { return line }, true)
		}
		first := len(rest) - 2*(measured+1)
		receive(rest[:first]...)
		rest = rest[first:]
		return testing.AllocsPerRun(measured, func() {
			receive(rest[1])
			receive(rest[0])
			rest = rest[2:]
		})
	}
	if few, many := cost(40), cost(400); many > 1.3*few {
		t.Errorf("two new blocks allocate %.0f objects beside 400 others, and %.0f beside 40", many, few)
	}
}

// TestNewLeafKeepsTheTree splits and inserts paragraphs beside containers, and in them.
func TestNewLeafKeepsTheTree(t *testing.T) {
	random, r := rand.New(rand.NewPCG(1, 0)), newReplica()
	source := func(op.Element) *graph.Graph { return r.Graph }
	line := Line{Document: r.write(t, NewBlock(Doc, sampleBlocks()...)), Schema: ChangesSchema, Saw: func(_, _ op.ID) bool { return true }}
	var live LiveTree
	checkAgainstScratch(t, "at first", &live, source, line)
	for i := range 40 {
		root, atTop := live.tree.Root, true
		for range 1 + random.IntN(2) {
			leaf := live.tree.Leaves[random.IntN(len(live.tree.Leaves))]
			atTop = atTop && leaf.Parent == root
			r.addLeafAfter(t, line, leaf.ID, random.IntN(2) == 0)
			live.Follow(source, r.log[len(r.log)-1])
		}
		checkAgainstScratch(t, fmt.Sprint("round ", i), &live, source, line)
		if kept := live.tree.Root == root; kept != atTop {
			t.Errorf("round %d: the tree is kept: %v, want %v", i, kept, atTop)
		}
	}
}

// addLeafAfter splits a leaf in the middle, or inserts a paragraph after it.
func (r *replica) addLeafAfter(t *testing.T, line Line, id op.Element, splits bool) {
	var d op.Draft
	source := func(op.Element) *graph.Graph { return r.Graph }
	NewLayout(source, line).WithTree(source, func(tree *Tree, body *crdt.Text) {
		s := tree.Find(id).Segments[0]
		if splits {
			at, rest := (s.From+s.To)/2, CreateBlock(&d, Paragraph, nil, s.Origin, "")
			edits, _ := body.Edit(nil, []crdt.Patch{{Pos: at, Insert: Terminator + Marker(rest)}, {Pos: at, Del: 1}})
			d.Add(op.Mutation{Code: op.Text, Element: line.Document, Prop: Body, Edits: edits})
		} else {
			NewInsertion(line.Document, body, Insertion{Parent: s.Origin, Position: s.End, Blocks: []Node{NewParagraph("new")}}).Fill(&d)
		}
	})
	Record(&d, line.Document, Change{Action: Create, To: id})
	r.commit(t, &d)
}
