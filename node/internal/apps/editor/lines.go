package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// line selects the operations that count in a document. All edits, proposed ones too, are in the document's one text, so
// accepting a proposal copies nothing.
//   - The main line, whose id is the document's, has all but the changes of proposals that are not accepted.
//   - A proposal's line is the main line with all of that proposal's changes.
//   - A version's line is the main line in the causal past of the version's operation.
type line struct{ document, id op.Element }

func mainLine(doc op.Element) line { return line{doc, doc} }

// lineOf returns the line of the request's document that a field names, by default the main one. ok is false if the
// document or the line does not exist.
func lineOf(s *kit.Space, a kit.Args, field string) (l line, ok bool) {
	l = mainLine(a.Element("document"))
	if s.TypeOf(l.document) != document.DocumentType {
		return l, false
	}
	if !a.Has(field) {
		return l, true
	}
	l.id = a.Element(field)
	doc, ok := documentOf(s, l.id)
	return l, ok && doc == l.document
}

// documentOf returns the live document of a proposal or a version.
func documentOf(s *kit.Space, e op.Element) (op.Element, bool) {
	switch s.TypeOf(e) {
	case versionType:
		return s.Target(e, versionOf, document.DocumentType)
	case branchType, suggestionType:
		return s.Target(e, proposalFor, document.DocumentType)
	}
	return op.Element{}, false
}

// change is an operation that edits a document on behalf of a proposal.
type change struct {
	proposal    op.Element
	acceptances []op.ID // the operations that accepted it, oldest first
}

// changeOf returns the change that a relation changeTo declares. A change whose proposal was invalidated stays hidden.
func changeOf(s *kit.Space, relation op.Element) change {
	return kit.Memo(s, "change", relation, func() (c change) {
		edge, _ := s.Graph(relation).Get(relation)
		c.proposal = edge.From
		if t := s.TypeOf(c.proposal); t != branchType && t != suggestionType {
			return c
		}
		for _, accepted := range s.Out(c.proposal, acceptedIn, document.DocumentType) {
			if s.InPastOf(relation.Op(), accepted.Relation.Op()) {
				c.acceptances = append(c.acceptances, accepted.Relation.Op())
			}
		}
		return c
	})
}

// describe returns the operations that count in a line.
func (l line) describe(s *kit.Space) document.Line {
	if s.TypeOf(l.id) == versionType {
		return l.describeAsOf(s, l.id.Op())
	}
	return l.describeAsOf(s, op.ID{})
}

// describeAsOf is describe for the line as it was in the causal past of an operation, unless that is zero.
func (l line) describeAsOf(s *kit.Space, asOf op.ID) document.Line {
	described := document.Line{Document: l.document, Schema: s.Schema(), Cache: &open(s, l.document).cache}
	described.Rewrites = rewritesOf(s, l.document)
	if !asOf.IsZero() {
		described.Excludes = func(id op.ID) bool { return !s.InPastOf(id, asOf) }
	}
	losers := superseded(s, l.document, asOf)
	changes, hidden := map[op.ID]change{}, map[op.ID]bool{}
	for _, relation := range s.Graph(l.document).Incoming(l.document, changeTo) {
		id, c := relation.Op(), changeOf(s, relation)
		if described.Excludes != nil {
			c.acceptances = slices.DeleteFunc(slices.Clone(c.acceptances), described.Excludes)
		}
		changes[id] = c
		leftOut := c.proposal != l.id && (len(c.acceptances) == 0 || losers[c.proposal])
		switch {
		case !leftOut || hidden[id]:
		case len(c.acceptances) > 0 && s.TypeOf(c.proposal) == branchType: // others may have written in its blocks meanwhile
			described.Overruled = append(described.Overruled, id)
		default:
			hidden[id] = true
			described.Hidden = append(described.Hidden, id)
		}
	}
	described.Saw = sawIn(s.WithoutMemos(), l.document, changes)
	return described
}

// sawIn returns Line.Saw for a document with some proposed changes. Having an acceptance is not enough to see its changes: the
// proposal may have been losing against a rival, and count only since a checkpoint or a third proposal has arrived. What was typed
// meanwhile into a block that it deletes would otherwise pass for an older node's text, and join the previous block.
func sawIn(s *kit.Space, doc op.Element, changes map[op.ID]change) func(later, earlier op.ID) bool {
	losersAsOf := map[op.ID]map[op.Element]bool{}
	return func(later, earlier op.ID) bool {
		c, proposed := changes[earlier]
		if !proposed || changes[later].proposal == c.proposal {
			return s.InPastOf(earlier, later)
		}
		if !slices.ContainsFunc(c.acceptances, func(acceptance op.ID) bool { return s.InPastOf(acceptance, later) }) {
			return false
		}
		if losersAsOf[later] == nil {
			losersAsOf[later] = superseded(s, doc, later)
		}
		return !losersAsOf[later][c.proposal]
	}
}

// shown returns what is kept of a line, and the function that describes the line. The main line follows the log. Any other is
// read again after each change of its document.
func (l line) shown(s *kit.Space) (*shownLine, func() document.Line) {
	if l.id == l.document || l.id.Op().IsZero() { // a suggestion that is being drafted has no changes yet
		return &open(s, l.document).main, func() document.Line { return mainLine(l.document).describe(s) }
	}
	describe := func() document.Line { return l.describe(s) }
	return kit.Memo(s, "line", l.id, func() *shownLine {
		x := new(shownLine)
		x.Layout(s.Graph, describe)
		if s.Schema() < document.ChangesSchema { // there the tree reads the vertices, on which this memo must depend
			x.Read(s.Graph, describe, true)
		}
		return x
	}), describe
}

// layout returns the structure of a line.
func (l line) layout(s *kit.Space) *document.Layout {
	x, describe := l.shown(s)
	return x.Layout(s.Graph, describe)
}

// snapshot is the state of a line. It is valid during the current step.
type snapshot struct {
	*document.Tree
	layout *document.Layout
	shown  *shownLine
}

// snapshot reads a line. Unless formatted is set, its blocks may lack their marks and the names of their characters.
// Their positions in the body may be used only in withText.
func (l line) snapshot(s *kit.Space, formatted bool) snapshot {
	x, describe := l.shown(s)
	tree := x.Read(s.Graph, describe, formatted)
	return snapshot{tree, x.Layout(s.Graph, describe), x}
}

// withText calls use with the line's text, and with the positions of the leaves in that up to date.
func (x snapshot) withText(s *kit.Space, use func(*crdt.Text)) {
	x.layout.WithText(s.Graph, func(body *crdt.Text) {
		x.shown.Locate(body)
		use(body)
	})
}
