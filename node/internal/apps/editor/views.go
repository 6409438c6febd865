package editor

import (
	"cmp"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const defaultLimit = limits.PageItems

// newest returns the last elements of a list, as many as the request's limit.
func newest(a kit.Args, all []op.Element) []op.Element {
	return all[max(0, len(all)-int(cmp.Or(a.Int("limit"), defaultLimit))):]
}

// cardsOf returns some elements' cards, which it keeps encoded.
func cardsOf[T any](s *kit.Space, name string, all []op.Element, render func(*kit.Space, op.Element) T) []cbor.RawMessage {
	return kit.Each(all, func(e op.Element) cbor.RawMessage {
		return kit.Memo(s, name, e, func() cbor.RawMessage { return s.Encode(render(s, e)) })
	})
}

// header is what the cards of documents, proposals and versions share.
type header struct {
	Title  string `cbor:"title"`
	Author op.Key `cbor:"author"`
}

func headerOf(s *kit.Space, e op.Element) header { return header{s.Text(e, "title"), s.Creator(e)} }

func viewDocuments(s *kit.Space, a kit.Args) kit.Object {
	all := s.All(document.DocumentType)
	return kit.Object{"total": len(all), "documents": cardsOf(s, "document", newest(a, all), documentCardOf)}
}

type documentCard struct {
	Document op.Element `cbor:"document"`
	header
	Words           int             `cbor:"words"`
	OpenComments    int             `cbor:"open_comments"`
	OpenSuggestions int             `cbor:"open_suggestions"`
	OpenBranches    int             `cbor:"open_branches"`
	Links           cbor.RawMessage `cbor:"links"`
	Hints           cbor.RawMessage `cbor:"hints"`
}

func documentCardOf(s *kit.Space, doc op.Element) documentCard {
	card := documentCard{Document: doc, header: headerOf(s, doc), Links: s.Links(doc), Hints: s.Hints(doc)}
	for _, leaf := range mainLine(doc).snapshot(s, false).Leaves {
		card.Words += leaf.Words()
	}
	for _, comment := range s.Sources(doc, commentOn, commentType) {
		if !commentOf(s, comment).resolved {
			card.OpenComments++
		}
	}
	for _, proposal := range s.Sources(doc, proposalFor, suggestionType, branchType) {
		switch {
		case !isOpen(s, proposal):
		case s.TypeOf(proposal) == branchType:
			card.OpenBranches++
		default:
			card.OpenSuggestions++
		}
	}
	return card
}

// isOpen is faster than status, since it need not find the rivals of an accepted suggestion.
func isOpen(s *kit.Space, proposal op.Element) bool {
	return len(s.Out(proposal, acceptedIn, document.DocumentType))+len(s.Out(proposal, rejectedIn, document.DocumentType)) == 0
}

func viewDocument(s *kit.Space, a kit.Args) kit.Object {
	l, ok := lineOf(s, a, "as_of")
	if !ok {
		return kit.Object{"document": l.document, "exists": false}
	}
	doc, x := l.document, l.snapshot(s, true)
	attached := func(relation, vertexType string) []op.Element { return newest(a, s.Sources(doc, relation, vertexType)) }
	return kit.Object{
		"document": doc, "exists": true, "title": s.Text(doc, "title"), "author": s.Creator(doc),
		"links": s.Links(doc), "hints": s.Hints(doc),
		"content":     x.Root.Container(),
		"blocks":      x.shown.cards.render(s, x.Tree, cardFormOf(a)),
		"sections":    sectionCards(s, x.Tree),
		"comments":    commentCards(s, x, attached(commentOn, commentType), a.Bool("characters")),
		"suggestions": cardsOf(s, "suggestion", attached(proposalFor, suggestionType), suggestionCardOf),
		"branches":    cardsOf(s, "branch", attached(proposalFor, branchType), branchCardOf),
		"versions":    cardsOf(s, "version", attached(versionOf, versionType), versionCardOf),
	}
}

type sectionCard struct {
	Section op.Element `cbor:"section"`
	Title   string     `cbor:"title"`
	Level   any        `cbor:"level"`
	Locks   []lockCard `cbor:"locks"` // the first holds, and the others were taken concurrently
}

type lockCard struct {
	Lock   op.Element `cbor:"lock"`
	Holder op.Key     `cbor:"holder"`
}

func sectionCards(s *kit.Space, t *document.Tree) (cards []sectionCard) {
	t.Root.Walk(func(b *document.Block) {
		if b.Type != document.Heading {
			return
		}
		card := sectionCard{Section: b.ID, Title: b.Text, Level: b.Attrs["level"]}
		card.Locks = kit.Memo(s, "locks", b.ID, func() []lockCard {
			section, _ := sectionOf(s, b)
			return kit.Each(s.ByHeight(s.Sources(section, lockOn, lockType)), func(lock op.Element) lockCard { return lockCard{lock, s.Creator(lock)} })
		})
		cards = append(cards, card)
	})
	return cards
}

type versionCard struct {
	Version op.Element `cbor:"version"`
	header
}

func versionCardOf(s *kit.Space, e op.Element) versionCard { return versionCard{e, headerOf(s, e)} }

type suggestionCard struct {
	Suggestion op.Element `cbor:"suggestion"`
	header
	Status string `cbor:"status"`
}

func suggestionCardOf(s *kit.Space, e op.Element) suggestionCard {
	return suggestionCard{e, headerOf(s, e), status(s, e)}
}

type branchCard struct {
	Branch op.Element `cbor:"branch"`
	header
	Status   string       `cbor:"status"`
	Changes  int          `cbor:"changes"`
	Unmerged int          `cbor:"unmerged"`
	Reviews  []reviewCard `cbor:"reviews"`
}

type reviewCard struct {
	Review  op.Element `cbor:"review"`
	Author  op.Key     `cbor:"author"`
	Verdict string     `cbor:"verdict"`
	Text    string     `cbor:"text"`
}

func branchCardOf(s *kit.Space, branch op.Element) branchCard {
	card := branchCard{Branch: branch, header: headerOf(s, branch), Status: status(s, branch)}
	for _, c := range s.Out(branch, changeTo, document.DocumentType) {
		card.Changes++
		if card.Status == statusConflict || len(changeOf(s, c.Relation).acceptances) == 0 {
			card.Unmerged++
		}
	}
	for _, r := range standingReviews(s, branch) {
		card.Reviews = append(card.Reviews, reviewCard{r, s.Creator(r), verdict(s, r), s.Text(r, "text")})
	}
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
		mainLine(doc).snapshot(s, false).Root.Walk(func(b *document.Block) {
			switch {
			case b.Placeholder, b.ID == doc: // the root and the text before the first block are the document's own vertex
			case b.Type == document.Heading:
				add(b.ID, document.SectionType, b.Text, document.BlockOf, b.Parent.ID)
			default:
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
