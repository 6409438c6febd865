package document

import (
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
