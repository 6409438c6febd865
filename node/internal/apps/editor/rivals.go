package editor

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Two suggestions are rivals if they edit the same or neighbouring text, and neither author had seen the other's accepted.
// Two nodes may accept one each. Both together would make a text that nobody proposed, so only the first counts.

// side is the gap before or after a character.
type side struct {
	character op.Anchor
	after     bool
}

// sidesOf returns the gaps that a suggestion changes. Inserting whole blocks changes none.
func sidesOf(suggestion *op.Operation, doc op.Element) (sides []side) {
	for _, e := range document.EditsOf(suggestion, doc) {
		first, _ := utf8.DecodeRuneInString(e.Text)
		if e.Insert && !document.IsMarker(first) {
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

// maxSides limits the work for a forged suggestion.
const maxSides = 1 << 18

// accepted is an accepted suggestion.
type accepted struct {
	suggestion  op.Element
	created     *op.Operation
	acceptances []*op.Operation // oldest first
	final       bool            // a node of schema 4 accepted it, whose users have seen it together with its rivals
}

// contest is the accepted suggestions of a document that count, by the gaps that they change.
type contest struct {
	winners map[side][]*accepted
	losers  map[op.Element]bool
}

// superseded returns the accepted suggestions of a document that lose against a rival. excludes, which may be nil, names
// acceptances that do not count.
func superseded(s *kit.Space, doc op.Element, excludes func(op.ID) bool) map[op.Element]bool {
	if excludes != nil {
		return newContest(s, doc, excludes).losers
	}
	return currentContest(s, doc).losers
}

func currentContest(s *kit.Space, doc op.Element) *contest {
	return kit.Memo(s, "contest", doc, func() *contest { return newContest(s, doc, func(op.ID) bool { return false }) })
}

func newContest(s *kit.Space, doc op.Element, excludes func(op.ID) bool) *contest {
	c := &contest{winners: map[side][]*accepted{}, losers: map[op.Element]bool{}}
	if s.Schema() < document.ChangesSchema {
		return c
	}
	var all []*accepted
	bySuggestion := map[op.Element]*accepted{}
	for _, edge := range s.In(doc, acceptedIn, suggestionType) {
		if excludes(edge.Relation.Op()) {
			continue
		}
		if bySuggestion[edge.Vertex] == nil {
			bySuggestion[edge.Vertex] = &accepted{suggestion: edge.Vertex, created: creationOf(s, edge.Vertex)}
			all = append(all, bySuggestion[edge.Vertex])
		}
		x, acceptance := bySuggestion[edge.Vertex], creationOf(s, edge.Relation)
		x.acceptances = append(x.acceptances, acceptance)
		x.final = x.final || !document.HasAction(document.ChangesOf(acceptance, doc), document.Accept)
	}
	rank := func(x *accepted) int {
		if x.final {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(all, func(a, b *accepted) int { return cmp.Compare(rank(a), rank(b)) })
	for _, x := range all {
		if !x.final && c.hasRival(s, doc, x) {
			c.losers[x.suggestion] = true
			continue
		}
		for _, gap := range sidesOf(x.created, doc) {
			c.winners[gap] = append(c.winners[gap], x)
		}
	}
	return c
}

func creationOf(s *kit.Space, e op.Element) *op.Operation {
	view, _ := s.Graph(e).Get(e)
	return view.Created
}

func (c *contest) hasRival(s *kit.Space, doc op.Element, x *accepted) bool {
	buildsOn := func(later, earlier *accepted) bool {
		return slices.ContainsFunc(earlier.acceptances, func(o *op.Operation) bool { return s.InPastOf(o.ID, later.created.ID) })
	}
	return slices.ContainsFunc(sidesOf(x.created, doc), func(gap side) bool {
		return slices.ContainsFunc(c.winners[gap], func(other *accepted) bool { return !buildsOn(x, other) && !buildsOn(other, x) })
	})
}

// hasRival reports whether an open suggestion would lose against an accepted one.
func hasRival(s *kit.Space, doc, suggestion op.Element) bool {
	return currentContest(s, doc).hasRival(s, doc, &accepted{created: creationOf(s, suggestion)})
}
