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
		name := t.anchorOf(t.at(position - 1))
		copy(c[:], name.Op[:])
		binary.BigEndian.PutUint32(c[32:], name.Offset)
	}
	return c
}

// Position returns the number of visible characters before a cursor, or false if its character has not arrived. It
// costs O(log n).
func (t *Text) Position(c Cursor) (uint32, bool) {
	if c == (Cursor{}) {
		return 0, true
	}
	return t.positionOf(&op.Anchor{Op: op.ID(c[:32]), Offset: binary.BigEndian.Uint32(c[32:])}, true)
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
