package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// character identifies a visible character of a document's body.
type character struct {
	cursor   crdt.Cursor
	isMarker bool
}

// charactersOf returns the body of a line.
func charactersOf(s *kit.Space, l document.Line) (all []character) {
	document.ReadHistory(s.Graph, l).WithBody(s.Graph, func(body *crdt.Text) {
		for _, r := range body.String() {
			all = append(all, character{body.Cursor(uint32(len(all) + 1)), document.IsMarker(r)})
		}
	})
	return all
}

// isOutdated reports whether the main line has changed in or next to the range that a suggestion edits. Accepting it
// would then give a text that its author never saw.
func isOutdated(s *kit.Space, doc, suggestion op.Element) bool {
	then := mainLine(doc).describeAsOf(s, suggestion.Op())
	before := charactersOf(s, then)
	isSuggestion, excluded := func(id op.ID) bool { return id == suggestion.Op() }, then.Excludes
	then.Hidden = slices.DeleteFunc(then.Hidden, isSuggestion)
	then.Excludes = func(id op.ID) bool { return !isSuggestion(id) && excluded(id) }
	proposed := charactersOf(s, then)
	from, common := 0, 0
	for from < min(len(before), len(proposed)) && before[from] == proposed[from] {
		from++
	}
	for from+common < min(len(before), len(proposed)) && before[len(before)-1-common] == proposed[len(proposed)-1-common] {
		common++
	}
	to := len(before) - common
	changed := slices.Concat(before[from:to], proposed[from:len(proposed)-common])
	if len(changed) == 0 { // it only changes marks
		return false
	}
	wholeBlocks := changed[0].isMarker && endsBlock(before, to)
	if wholeBlocks && from == to { // inserted blocks depend on no text
		return false
	}
	if !wholeBlocks && from > 0 {
		from--
	}
	now := charactersOf(s, mainLine(doc).describe(s))
	start := 0
	if from < to {
		start = slices.Index(now, before[from])
	}
	end := start + to - from
	if start < 0 || end > len(now) || !slices.Equal(now[start:end], before[from:to]) {
		return true
	}
	if endsBlock(before, to) {
		return !endsBlock(now, end)
	}
	return end == len(now) || now[end] != before[to]
}

// isOvertaken reports whether a direct edit of the main line has changed text in or next to an edit of a branch that was not made
// on top of it. A merge would combine the two into a text that nobody wrote.
func isOvertaken(s *kit.Space, doc, branch op.Element) bool {
	if !feature.BranchConflicts.InCharter(s.CharterVersion()) {
		return false
	}
	history := document.ReadHistory(s.Graph, line{doc, branch}.describe(s))
	editors := map[side][]op.ID{} // the branch's operations, by the gaps that they change
	for _, e := range editsOf(s, doc, &contender{proposal: branch}) {
		for _, gap := range e.sides {
			editors[gap] = append(editors[gap], e.id)
		}
	}
	for _, direct := range directEdits(s, doc) {
		missedIt := func(id op.ID) bool { return !history.IsUndone(id) && !s.InPastOf(direct.ID, id) }
		isContested := func(gap side) bool { return slices.ContainsFunc(editors[gap], missedIt) }
		if !history.IsUndone(direct.ID) && slices.ContainsFunc(sidesOf(direct, doc), isContested) {
			return true
		}
	}
	return false
}

// directEdits returns the operations with effect that edit a document's body, other than for a proposal.
func directEdits(s *kit.Space, doc op.Element) (edits []*op.Operation) {
	g, operations := s.Unrecorded()
	proposed := map[op.ID]bool{}
	for _, relation := range g.Incoming(doc, changeTo) {
		proposed[relation.Op()] = true
	}
	for i := s.Entry(doc); int(i) < operations; i++ {
		o := g.Effective(i)
		if o != nil && !proposed[o.ID] && len(document.EditsOf(o, doc)) > 0 {
			edits = append(edits, o)
		}
	}
	return edits
}

// hasConcealedText reports whether a branch has typed into blocks that are deleted. That text would come with the blocks if they
// were restored after the merge, although no reviewer has seen it.
func hasConcealedText(s *kit.Space, branch line) (found bool) {
	changes := map[op.ID]bool{}
	for _, c := range s.Out(branch.id, changeTo, document.DocumentType) {
		changes[c.Relation.Op()] = true
	}
	branch.layout(s).WithTree(s.Graph, func(t *document.Tree, body *crdt.Text) {
		characters := []rune(body.String())
		shown := make([]bool, len(characters))
		for _, leaf := range t.Leaves {
			for _, r := range leaf.Runs {
				for i := r.From; i < r.To; i++ {
					shown[i] = true
				}
			}
		}
		for i, c := range characters {
			if !shown[i] && !document.IsMarker(c) {
				cursor := body.Cursor(uint32(i + 1))
				found = found || changes[op.ID(cursor[:len(op.ID{})])]
			}
		}
	})
	return found
}

// endsBlock reports whether a position is at the end of a leaf.
func endsBlock(body []character, position int) bool {
	return position == len(body) || body[position].isMarker
}
