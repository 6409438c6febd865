package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// line selects the operations that count in a document. All edits, proposed ones too, are in the document's one text, so
// accepting a proposal copies nothing and cannot conflict.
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
	acceptances []op.ID // the operations that accepted it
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

// hides returns the test for the operations that do not count in a line, or nil if all do.
func (l line) hides(s *kit.Space) func(op.ID) bool {
	var asOf op.ID
	if s.TypeOf(l.id) == versionType {
		asOf = l.id.Op()
	}
	return l.hidesAsOf(s, asOf)
}

// hidesAsOf is hides for the line as it was in the causal past of an operation, unless that is zero.
func (l line) hidesAsOf(s *kit.Space, asOf op.ID) func(op.ID) bool {
	isVersion := !asOf.IsZero()
	counts := func(id op.ID) bool { return !isVersion || s.InPastOf(id, asOf) }
	hidden := map[op.ID]bool{}
	for _, relation := range s.Graph(l.document).Incoming(l.document, changeTo) {
		if c := changeOf(s, relation); c.proposal != l.id && !slices.ContainsFunc(c.acceptances, counts) {
			hidden[relation.Op()] = true
		}
	}
	if len(hidden) == 0 && !isVersion {
		return nil
	}
	return func(id op.ID) bool { return hidden[id] || !counts(id) }
}

// open calls use with the line's blocks and its text, which use must not keep.
func (l line) open(s *kit.Space, use func(*document.Tree, *crdt.Text)) {
	s.Graph(l.document).WithText(l.document, document.Body, l.hides(s), func(body *crdt.Text) {
		use(document.Read(s.Graph, l.document, body), body)
	})
}

// snapshot is the state of a line.
type snapshot struct {
	*document.Tree
	commented map[op.Element][2]int // the range of the body that each comment is about
}

func (l line) snapshot(s *kit.Space) snapshot {
	return kit.Memo(s, "snapshot", l.id, func() (x snapshot) {
		l.open(s, func(tree *document.Tree, body *crdt.Text) {
			x = snapshot{tree, map[op.Element][2]int{}}
			for _, comment := range s.Sources(l.document, commentOn, commentType) {
				x.commented[comment] = rangeOf(body, kit.Decode[[]byte](s, comment, "from"), kit.Decode[[]byte](s, comment, "to"))
			}
		})
		return x
	})
}

// rangeOf returns the range from one character to another, each of which may be hidden. It is empty if one is unknown.
func rangeOf(body *crdt.Text, first, last []byte) [2]int {
	if len(first) != len(crdt.Cursor{}) || len(last) != len(first) {
		return [2]int{}
	}
	from, known := body.Position(crdt.Cursor(first))
	to, alsoKnown := body.Position(crdt.Cursor(last))
	if !known || !alsoKnown {
		return [2]int{}
	}
	if from > 0 && body.Cursor(from) == crdt.Cursor(first) { // it is visible
		from--
	}
	return [2]int{int(from), int(to)}
}
