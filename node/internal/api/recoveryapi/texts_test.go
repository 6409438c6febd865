package recoveryapi

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestPassagesReadAsTyped edits a text on both sides of a character by another author. Each side must come back as one
// passage, as its author last saw it.
func TestPassagesReadAsTyped(t *testing.T) {
	type cell struct {
		id      op.Anchor
		value   rune
		deleted bool
	}
	proptest.Check(t, 110_000, func(t *rapid.T) {
		const foreign = '|'
		cells := []cell{{id: op.Anchor{Op: op.ID{0xff}}, value: foreign}}
		anchor := func(i int) op.Anchor {
			if i < 0 || i >= len(cells) {
				return op.Anchor{Nil: true}
			}
			return cells[i].id
		}
		text := &typedText{isMarker: isPilcrow, characters: map[op.Anchor]*character{}}
		for n := range rapid.IntRange(0, 30).Draw(t, "edits") {
			by := op.ID{byte(n + 1)}
			at := rapid.IntRange(0, len(cells)).Draw(t, "position")
			if at < len(cells) && cells[at].value != foreign && rapid.Bool().Draw(t, "deletes") {
				cells[at].deleted = true
				text.apply(by, op.TextEdit{At: cells[at].id, N: 1})
				continue
			}
			typed := rapid.StringOfN(rapid.RuneFrom([]rune("abé😀")), 1, 4, -1).Draw(t, "text")
			text.apply(by, op.TextEdit{Insert: true, Left: anchor(at - 1), Right: anchor(at), Text: typed, Offset: 7})
			for i, value := range []rune(typed) {
				cells = slices.Insert(cells, at+i, cell{id: op.Anchor{Op: by, Offset: uint32(7 + i)}, value: value})
			}
		}
		var seen []rune
		for _, c := range cells {
			if !c.deleted {
				seen = append(seen, c.value)
			}
		}
		want := strings.FieldsFunc(string(seen), func(r rune) bool { return r == foreign })
		got := text.passages()
		slices.Sort(want)
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Fatalf("the passages are %q, want %q", got, want)
		}
	})
}

func isPilcrow(r rune) bool { return r == '¶' }

func TestMarkersBecomeNewlines(t *testing.T) {
	text := &typedText{isMarker: isPilcrow, characters: map[op.Anchor]*character{}}
	for i, typed := range []string{"¶One¶Two", "¶"} {
		text.apply(op.ID{byte(i + 1)}, op.TextEdit{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, Text: typed})
	}
	got, want := text.passages(), []string{"One\nTwo"}
	if !slices.Equal(got, want) {
		t.Errorf("the passages are %q, want %q", got, want)
	}
}
