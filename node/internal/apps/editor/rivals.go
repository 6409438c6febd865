package editor

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Two proposals are rivals if they have changes of the same or neighbouring text, and neither change's author had seen the
// other accepted. Two nodes may accept one each. Both together would make a text that nobody proposed, so only the first
// counts. A branch that was merged before op.CharterV3 has no rivals, also after an upgrade.

// side is the gap before or after a character.
type side struct {
	character op.Anchor
	after     bool
}

// stableEdits returns the edits of a document's body that every copy of an operation has. One that lacks a payload also deletes
// that payload's characters, and an erasure must not change which proposals count.
func stableEdits(o *op.Operation, doc op.Element) []op.TextEdit {
	edits := document.EditsOf(o, doc)
	if len(o.Payloads) == 0 {
		return edits
	}
	return slices.DeleteFunc(edits, func(e op.TextEdit) bool { return !e.Insert && e.At.Op == o.ID })
}

// sidesOf returns the gaps that an operation changes. Inserting whole blocks changes none.
func sidesOf(o *op.Operation, doc op.Element) (sides []side) {
	for _, e := range stableEdits(o, doc) {
		if typesText(e) {
			sides = append(sides, side{e.Left, true}, side{e.Right, false})
		}
		for i := uint32(0); !e.Insert && i < min(e.N, op.MaxBytes); i++ {
			character := op.Anchor{Op: e.At.Op, Offset: e.At.Offset + i}
			sides = append(sides, side{character, false}, side{character, true})
			if len(sides) > maxSides {
				return sides
			}
		}
	}
	return sides
}

func typesText(e op.TextEdit) bool {
	first, _ := utf8.DecodeRuneInString(e.Text)
	return e.Insert && !document.IsMarker(first)
}

// maxSides limits the work for a forged operation.
const maxSides = 1 << 18

// contender is an accepted proposal.
type contender struct {
	proposal    op.Element
	acceptances []op.ID // oldest first
	settled     bool    // a node of schema 4 accepted it, whose users have seen it together with its rivals
}

// proposedEdit is an operation of a proposal.
type proposedEdit struct {
	id          op.ID
	sides       []side
	acceptances []op.ID       // that bring it into the main line
	replaced    []op.TextEdit // from op.CharterV3 on: its deletions, if it also types
}

func newProposedEdit(s *kit.Space, doc op.Element, o *op.Operation, acceptances []op.ID) *proposedEdit {
	e := &proposedEdit{id: o.ID, sides: sidesOf(o, doc), acceptances: acceptances}
	edits := stableEdits(o, doc)
	if !s.BeforeUpgrade(o.ID) && slices.ContainsFunc(edits, typesText) {
		e.replaced = slices.DeleteFunc(edits, func(x op.TextEdit) bool { return x.Insert })
	}
	return e
}

// replacesSameText reports whether two edits replace one character. Then neither builds on the other, even if its author had
// the other's acceptance, since that must have been losing against a third at the time.
func replacesSameText(a, b *proposedEdit) bool {
	return slices.ContainsFunc(a.replaced, func(x op.TextEdit) bool {
		return slices.ContainsFunc(b.replaced, func(y op.TextEdit) bool {
			from, to := max(x.At.Offset, y.At.Offset), min(uint64(x.At.Offset)+uint64(x.N), uint64(y.At.Offset)+uint64(y.N))
			return x.At.Op == y.At.Op && uint64(from) < to
		})
	})
}

// contest is the accepted proposals of a document that count, by the gaps that they change.
type contest struct {
	winners map[side][]*proposedEdit
	losers  map[op.Element]bool
}

// superseded returns the accepted proposals of a document that lose against a rival, in the causal past of an operation
// unless that is zero.
func superseded(s *kit.Space, doc op.Element, asOf op.ID) map[op.Element]bool {
	if !asOf.IsZero() {
		return newContest(s, doc, asOf).losers
	}
	return currentContest(s, doc).losers
}

func currentContest(s *kit.Space, doc op.Element) *contest {
	return kit.Memo(s, "contest", doc, func() *contest { return newContest(s, doc, op.ID{}) })
}

// newContest decides a contest. Of rivals, the one that a checkpoint has covered first wins, so a final acceptance stands.
func newContest(s *kit.Space, doc op.Element, asOf op.ID) *contest {
	all := contendersOf(s, doc, asOf)
	c := decide(s, doc, all)
	if len(c.losers) == 0 { // the order does not matter
		return c
	}
	latest := s.LatestCheckpoint(asOf)
	if latest == nil {
		return c
	}
	height := func(x *contender) uint64 {
		return slices.Min(kit.Each(x.acceptances, func(id op.ID) uint64 { return s.HeightUnder(latest, id) }))
	}
	slices.SortStableFunc(all, func(a, b *contender) int { return cmp.Compare(height(a), height(b)) })
	if asOf.IsZero() {
		open(s, doc).awaitsCheckpoint = height(all[len(all)-1]) == kit.Uncovered
	}
	return decide(s, doc, all)
}

// contendersOf returns the accepted proposals of a document that may have rivals, in the order of their acceptance.
func contendersOf(s *kit.Space, doc op.Element, asOf op.ID) (all []*contender) {
	if s.Schema() < document.ChangesSchema {
		return nil
	}
	types := []string{suggestionType}
	if feature.BranchConflicts.InCharter(s.CharterVersion()) {
		types = append(types, branchType)
	}
	byProposal := map[op.Element]*contender{}
	for _, edge := range s.In(doc, acceptedIn, types...) {
		if !asOf.IsZero() && !s.InPastOf(edge.Relation.Op(), asOf) {
			continue
		}
		if byProposal[edge.Vertex] == nil {
			byProposal[edge.Vertex] = &contender{proposal: edge.Vertex}
			all = append(all, byProposal[edge.Vertex])
		}
		x, acceptance := byProposal[edge.Vertex], creationOf(s, edge.Relation)
		yields := s.TypeOf(x.proposal) == branchType || document.HasAction(document.ChangesOf(acceptance, doc), document.Accept)
		x.acceptances = append(x.acceptances, acceptance.ID)
		x.settled = x.settled || !yields
	}
	return slices.DeleteFunc(all, func(x *contender) bool {
		return s.TypeOf(x.proposal) == branchType && slices.ContainsFunc(x.acceptances, s.BeforeUpgrade)
	})
}

// decide lets the settled contenders count, and then in their order each of the others that has no rival so far.
func decide(s *kit.Space, doc op.Element, all []*contender) *contest {
	c := &contest{winners: map[side][]*proposedEdit{}, losers: map[op.Element]bool{}}
	for _, settled := range [...]bool{true, false} {
		for _, x := range all {
			if x.settled == settled {
				c.enter(s, doc, x)
			}
		}
	}
	return c
}

func (c *contest) enter(s *kit.Space, doc op.Element, x *contender) {
	edits := slices.DeleteFunc(editsOf(s, doc, x), func(e *proposedEdit) bool { return len(e.acceptances) == 0 })
	if !x.settled && c.hasRival(s, edits) {
		c.losers[x.proposal] = true
		return
	}
	for _, e := range edits {
		for _, gap := range e.sides {
			c.winners[gap] = append(c.winners[gap], e)
		}
	}
}

// editsOf returns the operations of a proposal. A merge accepts only those of a branch that it follows.
func editsOf(s *kit.Space, doc op.Element, x *contender) (edits []*proposedEdit) {
	if s.TypeOf(x.proposal) == suggestionType {
		return []*proposedEdit{newProposedEdit(s, doc, creationOf(s, x.proposal), x.acceptances)}
	}
	for _, change := range s.Out(x.proposal, changeTo, document.DocumentType) {
		o := creationOf(s, change.Relation)
		merges := slices.DeleteFunc(slices.Clone(x.acceptances), func(merge op.ID) bool { return !s.InPastOf(o.ID, merge) })
		edits = append(edits, newProposedEdit(s, doc, o, merges))
	}
	return edits
}

func creationOf(s *kit.Space, e op.Element) *op.Operation {
	view, _ := s.Graph(e).Get(e)
	return view.Created
}

func (c *contest) hasRival(s *kit.Space, edits []*proposedEdit) bool {
	buildsOn := func(later, earlier *proposedEdit) bool {
		return slices.ContainsFunc(earlier.acceptances, func(id op.ID) bool { return s.InPastOf(id, later.id) })
	}
	for _, e := range edits {
		compared := map[*proposedEdit]bool{} // and found to be no rivals
		isRival := func(other *proposedEdit) bool {
			if compared[other] {
				return false
			}
			compared[other] = true
			return !buildsOn(e, other) && !buildsOn(other, e) || replacesSameText(e, other)
		}
		if slices.ContainsFunc(e.sides, func(gap side) bool { return slices.ContainsFunc(c.winners[gap], isRival) }) {
			return true
		}
	}
	return false
}

// hasRival reports whether an open proposal would lose against an accepted one.
func hasRival(s *kit.Space, doc, proposal op.Element) bool {
	if s.TypeOf(proposal) == branchType && !feature.BranchConflicts.InCharter(s.CharterVersion()) {
		return false
	}
	return currentContest(s, doc).hasRival(s, editsOf(s, doc, &contender{proposal: proposal}))
}
