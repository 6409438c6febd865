package document

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

var histories = flag.Uint64("histories", 8, "how many histories TestExtendedLayoutEqualsLayoutFromScratch plays")

func sampleBlocks() []Node {
	p := NewParagraph("a few words")
	item, cell := NewBlock(ListItem, p), NewBlock(TableCell, p)
	row := NewBlock(TableRow, cell, cell)
	return []Node{p, NewParagraph(""), NewBlock(Blockquote, p, p), NewBlock(BulletList, item, item), NewBlock(Table, row, row), p}
}

// restructure commits a random change of structure, which need not make sense.
func (r *replica) restructure(t *testing.T, random *rand.Rand, line Line) {
	var d op.Draft
	source := func(op.Element) *graph.Graph { return r.Graph }
	record := func(c Change) { Record(&d, line.Document, c) }
	NewLayout(source, line).WithTree(source, func(tree *Tree, body *crdt.Text) {
		var blocks []*Block
		tree.Root.Walk(func(b *Block) {
			if !b.Placeholder {
				blocks = append(blocks, b)
			}
		})
		pick := func() *Block { return blocks[random.IntN(len(blocks))] }
		patch := func(patches ...crdt.Patch) {
			edits, _ := body.Edit(nil, patches)
			d.Add(op.Mutation{Code: op.Text, Element: line.Document, Prop: Body, Edits: edits})
		}
		b, leaf := pick(), pick()
		for len(leaf.Segments) == 0 {
			leaf = pick()
		}
		s := leaf.Segments[0]
		c := Change{Action: Create, To: b.ID, Before: random.IntN(3) == 0, Data: []byte{byte(random.IntN(2))}}
		switch choice := random.IntN(20); {
		case choice < 4:
			at, rest := s.From+random.IntN(s.To-s.From+1), CreateBlock(&d, Paragraph, nil, s.Origin, "")
			patch(crdt.Patch{Pos: at, Insert: Terminator + Marker(rest)}, crdt.Patch{Pos: at, Del: 1})
		case choice < 9:
			content := sampleBlocks()[random.IntN(len(sampleBlocks()))]
			if !MayContain(b.Parent.Type, content.Type) {
				content = b.Node()
			}
			NewInsertion(line.Document, body, Insertion{Parent: b.Parent.Stored, Position: s.End, Blocks: []Node{content}}).Fill(&d)
			record(Change{Action: Align + Action(random.IntN(3)), Blocks: []op.Element{op.ElementOf(op.ID{}, 0)}, To: b.ID})
		case choice < 12 && s.Visible:
			c = Change{Action: []Action{Merge, Delete}[choice%2], Blocks: []op.Element{leaf.ID, s.ID}, To: s.Previous}
			patch(crdt.Patch{Pos: s.From - 1, Del: 1})
		case choice < 14:
			quote := CreateBlock(&d, Blockquote, nil, line.Document, "")
			c = Change{Action: Nest, Blocks: []op.Element{b.ID, tree.Leaves[0].ID}, To: quote, Seen: []op.Element{b.StoredParent, line.Document}}
		default:
			actions := []Action{Move, Move, Move, Nest, Retype, Merge, Delete, DeleteColumn, Keep, Undo, Redo}
			c.Action = actions[random.IntN(len(actions))]
			c.Blocks = []op.Element{pick().ID, leaf.ID}[random.IntN(2):]
			c.Data = EncodeNode(CodeBlock, nil)
		}
		record(c)
	})
	r.commit(t, &d)
}

// TestExtendedLayoutEqualsLayoutFromScratch applies operations against the order of their clocks, as if they were concurrent,
// and some after those that refer to them, as after a late decryption.
func TestExtendedLayoutEqualsLayoutFromScratch(t *testing.T) {
	reordered := 0
	for seed := range *histories {
		random, author := rand.New(rand.NewPCG(seed, 0)), newReplica()
		line := Line{Document: author.write(t, NewBlock(Doc, sampleBlocks()...)), Schema: ChangesSchema, Cache: new(Cache)}
		line.Saw = func(later, earlier op.ID) bool { return (later[0]+earlier[0])%2 == 0 }
		for i := range 70 {
			author.last.Clock = uint64(2 + i + random.IntN(5))
			if random.IntN(4) == 0 {
				author.scrawl(t, random, line.Document)
			} else {
				author.restructure(t, random, line)
			}
		}
		for range seed % 4 {
			i := 1 + random.IntN(len(author.log)-6)
			author.log[i], author.log[i+5] = author.log[i+5], author.log[i]
		}

		g := newReplica().Graph
		source := func(op.Element) *graph.Graph { return g }
		line.Cache = nil
		describe := func() Line { return line }
		var live LiveTree
		for i, o := range author.log {
			g.Apply(o, op.Key{}, false)
			if live.Awaits(o.ID) {
				live.Invalidate()
			}
			live.Follow(source, o)
			switch random.IntN(6) {
			case 0:
			case 1:
				live.Layout(source, describe)
			case 2:
				live.Read(source, describe, false)
			default:
				checkAgainstScratch(t, fmt.Sprintf("seed %d, operation %d", seed, i), &live, source, line)
				if f := live.layout.later; f != nil && len(f.steps) > 1 && f.steps[len(f.steps)-2].ID == o.ID {
					reordered++
				}
			}
		}
	}
	if reordered < int(*histories) {
		t.Errorf("only %d operations have caused a rollback", reordered)
	}
}
