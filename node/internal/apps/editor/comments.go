package editor

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// quotation is the first and the last character that a comment is about. Each is the range of the body that it takes, which is
// empty if it is hidden.
type quotation struct{ first, last document.Run }

// locate returns the range of the character that a cursor names, and whether that is known.
func locate(body *crdt.Text, cursor []byte) (document.Run, bool) {
	if len(cursor) != len(crdt.Cursor{}) {
		return document.Run{}, false
	}
	to, known := body.Position(crdt.Cursor(cursor))
	return document.Run{From: int(body.Before(crdt.Cursor(cursor))), To: int(to)}, known
}

// in returns the parts of a leaf's text that are quoted. A leaf that has both ends may consist of distant parts of the body.
func (q quotation) in(leaf *document.Block) (parts []span) {
	begin, end := min(q.first.From, q.last.From), max(q.first.To, q.last.To)
	if !slices.ContainsFunc(leaf.Runs, func(r document.Run) bool { return r.From <= end && begin <= r.To }) {
		return nil
	}
	offset := 0
	from, to := -1, -1
	for _, r := range leaf.Runs {
		if from < 0 && r.From <= q.first.From && q.first.To <= r.To {
			from = offset + q.first.From - r.From
		}
		if to < 0 && r.From <= q.last.From && q.last.To <= r.To {
			to = offset + q.last.To - r.From
		}
		start, end := max(q.first.From, r.From), min(q.last.To, r.To)
		if start < end {
			parts = append(parts, span{offset + start - r.From, offset + end - r.From})
		}
		offset += r.To - r.From
	}
	switch {
	case from < 0 || to < from:
		return parts
	case from == to:
		return nil
	}
	return []span{{from, to}}
}

// span is a range of a leaf's text that is not empty.
type span struct{ from, to int }

// commentCard shows a comment with what is left of the text that it is about, and the block in which that begins.
type commentCard struct {
	Comment  op.Element  `cbor:"comment"`
	Author   op.Key      `cbor:"author"`
	Text     string      `cbor:"text"`
	Resolved bool        `cbor:"resolved"`
	Block    *op.Element `cbor:"block"`
	Quote    string      `cbor:"quote"`
	Ends     []byte      `cbor:"ends,omitempty"` // the identities of the first and the last character of that text
}

// commentCards shows some comments in a line.
func commentCards(s *kit.Space, x snapshot, comments []op.Element, withEnds bool) (cards []commentCard) {
	if len(comments) == 0 {
		return nil
	}
	x.withText(s, func(body *crdt.Text) {
		for _, e := range comments {
			c := commentOf(s, e)
			card := commentCard{Comment: e, Author: c.author, Text: c.text, Resolved: c.resolved}
			first, known := locate(body, c.from)
			last, alsoKnown := locate(body, c.to)
			if known && alsoKnown {
				x.quote(&card, quotation{first, last}, body)
			}
			if !withEnds {
				card.Ends = nil
			}
			cards = append(cards, card)
		}
	})
	return cards
}

// storedComment is what the graph has of a comment.
type storedComment struct {
	author   op.Key
	text     string
	resolved bool
	from, to []byte
}

func commentOf(s *kit.Space, e op.Element) *storedComment {
	return kit.Memo(s, "comment", e, func() *storedComment {
		return &storedComment{
			author: s.Creator(e), text: s.Text(e, "text"), resolved: kit.Decode[bool](s, e, "resolved"),
			from: kit.Decode[[]byte](s, e, "from"), to: kit.Decode[[]byte](s, e, "to"),
		}
	})
}

// quote fills in what is left of a quotation: the block in which it begins, the start of its text, and its ends.
func (x snapshot) quote(card *commentCard, about quotation, body *crdt.Text) {
	character := func(leaf *document.Block, at int) []byte {
		return document.CharactersOf(body, &document.Block{Runs: leaf.Range(at, 1)})
	}
	var quoted []string
	var first []byte
	for _, leaf := range x.quotedLeaves(about) {
		parts := about.in(leaf)
		if len(parts) == 0 {
			continue
		}
		if card.Block == nil {
			card.Block = &leaf.ID
			first = character(leaf, parts[0].from)
		}
		card.Ends = slices.Concat(first, character(leaf, parts[len(parts)-1].to-1))
		text := []rune(leaf.Text)
		quoted = append(quoted, strings.Join(kit.Each(parts, func(p span) string { return string(text[p.from:p.to]) }), ""))
	}
	card.Quote = document.AsTitle(strings.Join(quoted, "\n"))
}

// quotedLeaves returns the leaf that has both ends of a quotation, or else all leaves.
func (x snapshot) quotedLeaves(q quotation) []*document.Block {
	for _, leaf := range x.Leaves {
		has := func(character document.Run) bool {
			return slices.ContainsFunc(leaf.Runs, func(r document.Run) bool { return r.From <= character.From && character.To <= r.To })
		}
		if has(q.first) && has(q.last) {
			return []*document.Block{leaf}
		}
	}
	return x.Leaves
}

func addComment(s *kit.Space, a kit.Args, d *kit.Draft) error {
	return edit(s, a, d, mainLine(a.Element("document")), true, func(e *blockEdit) error {
		err := e.checkExpected()
		if err != nil {
			return err
		}
		runs, err := e.nonEmptyRange()
		if err != nil {
			return err
		}
		comment := d.Create(commentType)
		d.SetGiven(comment, a, "text")
		d.Set(comment, "from", e.body.Cursor(uint32(runs[0].From+1))) // a cursor names the character before it
		d.Set(comment, "to", e.body.Cursor(uint32(runs[len(runs)-1].To)))
		d.Relate(comment, commentOn, e.document)
		return nil
	})
}
