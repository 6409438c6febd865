package document

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A rewrite saves restored text from its erasure. Its edits come in pairs: the deletion of a piece, and the insertion of its
// copy. Of the copies that several devices have made, the oldest counts. A withdrawal is a rewrite that only deletes the others.

// IsRewrite reports whether an operation is a rewrite or a withdrawal. Its first mutation names the document.
func IsRewrite(o *op.Operation) bool {
	return o.Kind == op.RestoreElement && len(o.Mutations) > 0 && o.Mutations[0].Code == op.Text
}

// copiedCharacter is a character of a rewrite, with its original.
type copiedCharacter struct {
	original op.Anchor
	value    rune
}

// eachCopy calls visit for the characters that a rewrite inserts.
func eachCopy(o *op.Operation, visit func(c copiedCharacter, at op.Anchor)) {
	for pair := range slices.Chunk(EditsOf(o, o.Mutations[0].Element), 2) {
		if len(pair) < 2 || pair[0].Insert || !pair[1].Insert {
			return
		}
		original, at := pair[0].At, op.Anchor{Op: o.ID, Offset: pair[1].Offset}
		for _, value := range pair[1].Text {
			visit(copiedCharacter{original: original, value: value}, at)
			original.Offset++
			at.Offset++
		}
	}
}

// SecondCopies returns the deletions of those characters of a document's rewrites that an older one has too, and that isShown
// accepts. It sorts the rewrites.
func SecondCopies(rewrites []*op.Operation, isShown func(op.Anchor) bool) (edits []op.TextEdit) {
	slices.SortFunc(rewrites, compareOps)
	isCopied := map[copiedCharacter]bool{}
	var next op.Anchor // the character after those of the last edit
	for _, o := range rewrites {
		eachCopy(o, func(c copiedCharacter, at op.Anchor) {
			if isCopied[c] && isShown(at) {
				if at != next {
					edits = append(edits, op.TextEdit{At: at})
				}
				edits[len(edits)-1].N++
				next = op.Anchor{Op: at.Op, Offset: at.Offset + 1}
			}
			isCopied[c] = true
		})
	}
	return edits
}

// awaitingWithdrawal returns the deletions of the second copies in the line that no withdrawal has deleted yet.
func (h *History) awaitingWithdrawal() []op.TextEdit {
	rewrites := slices.DeleteFunc(slices.Clone(h.Rewrites), func(o *op.Operation) bool { return !h.counts(o.ID) || h.IsUndone(o.ID) })
	if len(rewrites) < 2 {
		return nil
	}
	deletions := map[op.ID][]op.TextEdit{}
	for _, o := range rewrites {
		for _, e := range EditsOf(o, h.Document) {
			if !e.Insert {
				deletions[e.At.Op] = append(deletions[e.At.Op], e)
			}
		}
	}
	return SecondCopies(rewrites, func(at op.Anchor) bool {
		return !slices.ContainsFunc(deletions[at.Op], func(e op.TextEdit) bool { return at.Offset-e.At.Offset < e.N })
	})
}
