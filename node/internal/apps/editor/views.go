package editor

import (
	"cmp"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const defaultLimit = 50

// newest renders the last elements of a list, as many as the request's limit.
func newest[T any](a kit.Args, all []op.Element, render func(op.Element) T) (shown []T) {
	for _, e := range all[max(0, len(all)-int(cmp.Or(a.Int("limit"), defaultLimit))):] {
		shown = append(shown, render(e))
	}
	return shown
}

// header returns what the cards of documents, proposals and versions share.
func header(s *kit.Space, key string, e op.Element) kit.Object {
	return kit.Object{key: e, "title": s.Text(e, "title"), "author": s.Creator(e)}
}

func viewDocuments(s *kit.Space, a kit.Args) kit.Object {
	all := s.All(document.DocumentType)
	return kit.Object{"total": len(all), "documents": newest(a, all, func(doc op.Element) cbor.RawMessage {
		return s.Card("document", doc, func() kit.Object { return documentCard(s, doc) })
	})}
}

func documentCard(s *kit.Space, doc op.Element) kit.Object {
	var words, comments int
	for _, leaf := range mainLine(doc).snapshot(s).Leaves {
		words += len(strings.Fields(leaf.Text))
	}
	for _, comment := range s.Sources(doc, commentOn, commentType) {
		if !kit.Decode[bool](s, comment, "resolved") {
			comments++
		}
	}
	open := map[string]int{}
	for _, proposal := range s.Sources(doc, proposalFor, suggestionType, branchType) {
		if status(s, proposal) == statusOpen {
			open[s.TypeOf(proposal)]++
		}
	}
	card := header(s, "document", doc)
	card["words"], card["open_comments"], card["open_suggestions"], card["open_branches"] = words, comments, open[suggestionType], open[branchType]
	card["links"], card["hints"] = s.Links(doc), s.Hints(doc)
	return card
}

func viewDocument(s *kit.Space, a kit.Args) kit.Object {
	l, ok := lineOf(s, a, "as_of")
	if !ok {
		return kit.Object{"document": l.document, "exists": false}
	}
	doc, x := l.document, l.snapshot(s)
	var blocks, sections []kit.Object
	var characters map[op.Element][]byte
	if a.Bool("characters") {
		characters = l.characters(s)
	}
	starts := startsOf(s, x.Tree)
	x.Root.Walk(func(b *document.Block) {
		card := kit.Object{"block": b.ID, "type": b.Type, "parent": b.Parent.ID, "text": b.Text, "links": s.Links(b.ID)}
		if characters != nil {
			card["characters"], card["start"] = characters[b.ID], starts[b]
		}
		if b.Placeholder {
			card["placeholder"] = true
		}
		blocks = append(blocks, card)
		if b.Type == document.Heading {
			section, _ := sectionOf(s, b)
			sections = append(sections, kit.Object{"section": b.ID, "title": b.Text, "level": b.Attrs["level"], "locks": locks(s, section)})
		}
	})
	proposals := func(key, proposalType string) []cbor.RawMessage {
		return newest(a, s.Sources(doc, proposalFor, proposalType), func(e op.Element) cbor.RawMessage {
			return s.Card(key, e, func() kit.Object { return proposalCard(s, key, e) })
		})
	}
	view := header(s, "document", doc)
	view["exists"], view["content"], view["blocks"], view["sections"] = true, x.Root.Node(), blocks, sections
	view["comments"] = newest(a, s.Sources(doc, commentOn, commentType), func(e op.Element) kit.Object { return commentCard(s, x, e) })
	view["suggestions"], view["branches"] = proposals("suggestion", suggestionType), proposals("branch", branchType)
	view["versions"] = newest(a, s.Sources(doc, versionOf, versionType), func(e op.Element) kit.Object { return header(s, "version", e) })
	view["links"], view["hints"] = s.Links(doc), s.Hints(doc)
	return view
}

// startsOf returns where each leaf's text starts in the order that a merge follows, counting one character between leaves.
func startsOf(s *kit.Space, t *document.Tree) map[*document.Block]int {
	starts, position := map[*document.Block]int{}, 1
	for _, leaf := range t.Leaves {
		if s.Schema() < document.ChangesSchema {
			position = leaf.Runs[0].From
		}
		starts[leaf] = position
		position += leaf.Length() + 1
	}
	return starts
}

// locks returns those of a section. The first holds, and the others were taken concurrently.
func locks(s *kit.Space, section op.Element) (all []kit.Object) {
	for _, lock := range s.Sources(section, lockOn, lockType) {
		all = append(all, kit.Object{"lock": lock, "holder": s.Creator(lock)})
	}
	return all
}

func proposalCard(s *kit.Space, key string, proposal op.Element) kit.Object {
	card := header(s, key, proposal)
	if card["status"] = status(s, proposal); key != "branch" {
		return card
	}
	changes, unmerged := s.Out(proposal, changeTo, document.DocumentType), 0
	for _, c := range changes {
		if len(changeOf(s, c.Relation).acceptances) == 0 {
			unmerged++
		}
	}
	var reviews []kit.Object
	for _, r := range standingReviews(s, proposal) {
		reviews = append(reviews, kit.Object{"review": r, "author": s.Creator(r), "verdict": verdict(s, r), "text": s.Text(r, "text")})
	}
	card["changes"], card["unmerged"], card["reviews"] = len(changes), unmerged, reviews
	return card
}

// documentSubgraph shows the blocks of the main line, and the vertices that are attached to the document.
func documentSubgraph(s *kit.Space, a kit.Args) kit.Object {
	doc := a.Element("document")
	var vertices, relations []kit.Object
	if s.TypeOf(doc) == document.DocumentType {
		vertices = []kit.Object{{"vertex": doc, "type": document.DocumentType, "text": s.Text(doc, document.Title)}}
		add := func(e op.Element, vertexType, text, relation string, to op.Element) {
			vertices = append(vertices, kit.Object{"vertex": e, "type": vertexType, "text": text})
			relations = append(relations, kit.Object{"from": e, "type": relation, "to": to})
		}
		mainLine(doc).snapshot(s).Root.Walk(func(b *document.Block) {
			if b.Placeholder {
				return
			}
			if b.Type == document.Heading {
				add(b.ID, document.SectionType, b.Text, document.BlockOf, b.Parent.ID)
			} else if b.ID != doc {
				add(b.ID, document.BlockType, b.Text, document.BlockOf, b.Parent.ID)
			}
		})
		for _, x := range []struct{ vertexType, relation, prop string }{
			{commentType, commentOn, "text"}, {suggestionType, proposalFor, "title"}, {branchType, proposalFor, "title"}, {versionType, versionOf, "title"},
		} {
			for _, e := range s.Sources(doc, x.relation, x.vertexType) {
				add(e, x.vertexType, s.Text(e, x.prop), x.relation, doc)
			}
		}
	}
	return kit.Object{"document": doc, "exists": vertices != nil, "vertices": vertices, "relations": relations}
}
