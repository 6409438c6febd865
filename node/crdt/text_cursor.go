package crdt

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Cursor is a stable position in a text: it follows concurrent edits and means the same on every replica. It identifies
// the character to its left, by the inserting operation and the offset in it (4 bytes, big-endian). The zero Cursor is
// the start. Text inserted at a cursor appears after the cursor. If its character is deleted or invalidated, the cursor
// stays where the character was.
type Cursor [36]byte

// Cursor returns the cursor after the given number of visible characters, or at the end if there are fewer. It costs
// O(log n).
func (t *Text) Cursor(position uint32) (c Cursor) {
	if position = min(position, t.visible()); position > 0 {
		return CursorAfter(t.anchorOf(t.at(position - 1)))
	}
	return c
}

// Position returns the number of visible characters before a cursor, or false if its character has not arrived. It
// costs O(log n).
func (t *Text) Position(c Cursor) (uint32, bool) {
	if c == (Cursor{}) {
		return 0, true
	}
	return t.positionOf(c.anchor(), true)
}

// Before returns the number of visible characters before the one that a cursor names, or 0 if that has not arrived.
func (t *Text) Before(c Cursor) uint32 {
	position, _ := t.positionOf(c.anchor(), false)
	return position
}

// CursorAfter returns the cursor that names a character.
func CursorAfter(a op.Anchor) (c Cursor) {
	copy(c[:], a.Op[:])
	binary.BigEndian.PutUint32(c[32:], a.Offset)
	return c
}

func (c Cursor) anchor() *op.Anchor {
	return &op.Anchor{Op: op.ID(c[:32]), Offset: binary.BigEndian.Uint32(c[32:])}
}

// positionOf returns the position just before or just after a character, or false if it has not arrived.
func (t *Text) positionOf(name *op.Anchor, after bool) (uint32, bool) {
	c := t.charOf(name)
	if c == 0 {
		return 0, false
	}
	n := t.visibleBefore(c)
	if after && t.runs[t.runOf[c]].hidden() == 0 {
		n++
	}
	return n, true
}
