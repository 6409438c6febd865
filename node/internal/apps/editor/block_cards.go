package editor

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// blockCard is an item of a view's blocks.
type blockCard struct {
	Block       op.Element      `cbor:"block"`
	Type        string          `cbor:"type"`
	Parent      op.Element      `cbor:"parent"`
	Text        string          `cbor:"text"`
	Links       cbor.RawMessage `cbor:"links"`
	Placeholder bool            `cbor:"placeholder,omitempty"`
	Characters  []byte          `cbor:"characters,omitzero"`
	Start       *int            `cbor:"start,omitzero"`
}

// cardForm says which of the optional fields the cards have.
type cardForm int

const (
	plainCards cardForm = iota
	withCharacters
	withStarts // and characters
	cardForms
)

func cardFormOf(a kit.Args) cardForm {
	switch {
	case !a.Bool("characters"):
		return plainCards
	case a.Has("starts") && !a.Bool("starts"):
		return withCharacters
	}
	return withStarts
}

// encodedCard is a blockCard, with all that it depends on.
type encodedCard struct {
	block, parent op.Element
	revision      uint64
	start         int
	links         cbor.RawMessage
	encoded       cbor.RawMessage
}

// blockCards keeps the cards of a line's blocks, in reading order, for each form that was asked for.
type blockCards [cardForms]struct {
	tree  *document.Tree
	cards []encodedCard
}

// render returns the cards. It encodes only those that have changed.
func (c *blockCards) render(s *kit.Space, t *document.Tree, form cardForm) []cbor.RawMessage {
	kept := &c[form]
	if kept.tree != t {
		kept.tree = t
		kept.cards = rearranged(kept.cards, t)
	}
	list := make([]cbor.RawMessage, 0, len(kept.cards))
	position := 1
	t.Root.Walk(func(b *document.Block) {
		start := 0
		if form == withStarts && len(b.Children) == 0 {
			start = startOf(s, b, position)
			position = start + b.Length() + 1
		}
		card, links := &kept.cards[len(list)], s.Links(b.ID)
		if card.revision != b.Revision() || card.parent != b.Parent.ID || card.start != start || !bytes.Equal(card.links, links) {
			*card = encodedCard{b.ID, b.Parent.ID, b.Revision(), start, links, encodeCard(s, b, form, start, links)}
		}
		list = append(list, card.encoded)
	})
	return list
}

// rearranged returns the cards in the order of another tree. A new block has a zero card. It overwrites its argument.
func rearranged(cards []encodedCard, t *document.Tree) []encodedCard {
	blocks := make([]*document.Block, 0, len(cards)+1)
	t.Root.Walk(func(b *document.Block) { blocks = append(blocks, b) })
	from, to := 0, len(cards) // the cards that are out of place
	for from < to && len(blocks) > 0 && cards[from].block == blocks[0].ID {
		from++
		blocks = blocks[1:]
	}
	for from < to && len(blocks) > 0 && cards[to-1].block == blocks[len(blocks)-1].ID {
		to--
		blocks = blocks[:len(blocks)-1]
	}
	indexes := make(map[op.Element]int, to-from)
	for i := from; i < to; i++ {
		indexes[cards[i].block] = i
	}
	ordered := make([]encodedCard, len(blocks))
	for k, b := range blocks {
		i, known := indexes[b.ID]
		if known {
			ordered[k] = cards[i]
		}
	}
	return slices.Replace(cards, from, to, ordered...)
}

// startOf returns where a leaf's text starts in the order that a merge follows, counting one character between leaves.
func startOf(s *kit.Space, leaf *document.Block, afterPrevious int) int {
	if s.Schema() < document.ChangesSchema {
		return leaf.Runs[0].From
	}
	return afterPrevious
}

func encodeCard(s *kit.Space, b *document.Block, form cardForm, start int, links cbor.RawMessage) cbor.RawMessage {
	card := blockCard{Block: b.ID, Type: b.Type, Parent: b.Parent.ID, Text: b.Text, Links: links, Placeholder: b.Placeholder}
	if form != plainCards {
		card.Characters = b.Characters()
	}
	if form == withStarts {
		card.Start = &start
	}
	return s.Encode(card)
}
