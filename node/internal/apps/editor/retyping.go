package editor

import (
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Limits with which the edits of a Retyping fit in an operation, and each text in a payload of its own.
const (
	maxRetypedPieces     = 100
	maxRetypedCharacters = 4000 // of a piece. An operation ends once it has as many
)

// retyping drafts the copies of some characters of a body.
type retyping struct {
	body             *crdt.Text
	bounds, linkEnds map[int]bool // the positions at which a mark begins or ends, and at which a link ends
	operations       [][]op.TextEdit
	inserted         uint32 // by the last of them
}

// Retyping returns the edits, by operation, that replace what a live document's main line shows of some runs by the same text with
// the same marks. They come in pairs: the deletion of a piece, and the insertion of its copy.
func Retyping(s *kit.Space, doc op.Element, runs map[op.ID][]*op.Payload) [][]op.TextEdit {
	r := retyping{bounds: map[int]bool{}, linkEnds: map[int]bool{}}
	document.NewLayout(s.Graph, mainLine(doc).describe(s)).WithTree(s.Graph, func(t *document.Tree, body *crdt.Text) {
		r.body = body
		for _, m := range body.Marks() {
			r.bounds[m.From], r.bounds[m.To] = true, true
			r.linkEnds[m.To] = r.linkEnds[m.To] || m.Name == document.Link
		}
		for _, leaf := range t.Leaves {
			for _, shown := range leaf.Runs {
				r.copyWithin(shown, runs)
			}
		}
	})
	return r.operations
}

func (r *retyping) copyWithin(shown document.Run, runs map[op.ID][]*op.Payload) {
	position := shown.From
	r.body.Origins(shown.From, shown.To, func(first op.Anchor, n uint32) {
		for _, p := range runs[first.Op] {
			for from, to := max(first.Offset, p.Offset), min(first.Offset+n, p.Offset+p.N); from < to; {
				from += r.copyPiece(position+int(from-first.Offset), op.Anchor{Op: first.Op, Offset: from}, int(to-from))
			}
		}
		position += int(n)
	})
}

// copyPiece copies as many of some consecutive characters as have the same marks, and returns their number. Marks are anchored
// to the originals, so the copy goes between those.
func (r *retyping) copyPiece(position int, first op.Anchor, most int) uint32 {
	n := 1
	for n < min(most, maxRetypedCharacters) && !r.bounds[position+n] {
		n++
	}
	last := len(r.operations) - 1
	if last < 0 || len(r.operations[last]) == 2*maxRetypedPieces || r.inserted >= maxRetypedCharacters {
		r.operations, r.inserted = append(r.operations, nil), 0
		last++
	}
	insertion := op.TextEdit{Insert: true, Left: first, Text: r.body.Slice(position, position+n), N: uint32(n), Offset: r.inserted}
	insertion.Right, _, _ = r.body.Gap(position + 1)
	if r.linkEnds[position+1] && !r.bounds[position] { // a link does not grow at its end
		_, insertion.Left, insertion.Right = r.body.Gap(position)
	}
	r.operations[last] = append(r.operations[last], op.TextEdit{At: first, N: insertion.N}, insertion)
	r.inserted += insertion.N
	return insertion.N
}
