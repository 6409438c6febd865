package recoveryapi

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Typing makes one operation for each key, so a list of writes is no way to get a paragraph back. A text is therefore
// put together again from the edits alone. Characters that were typed next to each other form a passage, in the order
// in which their author saw them. The surrounding text is in the graph, and is not repeated.

// textID identifies a text.
type textID struct {
	element  op.Element
	property string
}

// typedText holds the characters that some operations inserted into one text.
type typedText struct {
	textID
	newest     uint32       // the last of these entries
	rank       int          // its position among all entries
	starts     []*character // an empty one before each passage
	characters map[op.Anchor]*character
	isMarker   func(rune) bool
}

// character is an element of a passage's doubly linked list.
type character struct {
	value          rune
	deleted        bool
	previous, next *character
}

// reassemble replays the text edits of some entries, which must be in causal order. It returns the texts of which
// something is left, the last edited first.
func reassemble(effect Effect, entries []uint32) (texts []*typedText) {
	byID := map[textID]*typedText{}
	for rank, i := range entries {
		o := effect.Plain.Op(i)
		for k := range o.Mutations {
			m := &o.Mutations[k]
			if m.Code != op.Text {
				continue
			}
			id := textID{m.Element, m.Prop}
			t := byID[id]
			if t == nil {
				t = &typedText{textID: id, isMarker: effect.IsMarker, characters: map[op.Anchor]*character{}}
				byID[id] = t
				texts = append(texts, t)
			}
			t.newest = i
			t.rank = rank
			for _, edit := range m.Edits {
				t.apply(o.ID, edit)
			}
		}
	}
	texts = slices.DeleteFunc(texts, func(t *typedText) bool { return len(t.passages()) == 0 })
	slices.SortStableFunc(texts, func(a, b *typedText) int { return cmp.Compare(b.rank, a.rank) })
	return texts
}

func (t *typedText) apply(by op.ID, edit op.TextEdit) {
	if !edit.Insert {
		t.remove(edit.At, edit.N)
		return
	}
	after := t.insertionPoint(edit)
	at := op.Anchor{Op: by, Offset: edit.Offset}
	for _, value := range edit.Text {
		c := &character{value: value, previous: after, next: after.next}
		if c.next != nil {
			c.next.previous = c
		}
		after.next = c
		t.characters[at] = c
		after = c
		at.Offset++
	}
}

// insertionPoint returns the character after which an insertion goes. It begins a passage if neither neighbour is known.
func (t *typedText) insertionPoint(edit op.TextEdit) *character {
	left, right := t.characters[edit.Left], t.characters[edit.Right]
	switch {
	case left != nil:
		return left
	case right != nil:
		return right.previous
	}
	start := &character{}
	t.starts = append(t.starts, start)
	return start
}

// remove deletes n consecutive characters of one operation. No operation has more characters than bytes.
func (t *typedText) remove(at op.Anchor, n uint32) {
	for range min(n, op.MaxBytes) {
		c := t.characters[at]
		if c == nil {
			return
		}
		c.deleted = true
		at.Offset++
	}
}

// passages returns those that are not empty, in the order in which they were begun. Blocks are separated by newlines.
func (t *typedText) passages() (all []string) {
	for _, start := range t.starts {
		var passage strings.Builder
		for c := start.next; c != nil; c = c.next {
			switch {
			case c.deleted:
			case !t.isMarker(c.value):
				passage.WriteRune(c.value)
			case passage.Len() > 0:
				passage.WriteByte('\n')
			}
		}
		if passage.Len() > 0 {
			all = append(all, passage.String())
		}
	}
	return all
}
