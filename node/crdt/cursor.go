package crdt

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Cursor is a place in a text that moves along when others edit it, and means the same on every replica. It names the character
// behind which it stands: the operation that inserted it, then its offset there, 4 bytes, big endian. The zero Cursor is the start.
// What is written at a cursor comes to stand behind it; where its character is deleted or void, it stays where that was.
type Cursor [36]byte

// Cursor is the place behind so many visible characters, or behind all if there are fewer. It costs O(log n).
func (t *Text) Cursor(position uint32) (c Cursor) {
	if position = min(position, t.visible()); position > 0 {
		name := t.nameOf(t.at(position - 1))
		copy(c[:], name.Op[:])
		binary.BigEndian.PutUint32(c[32:], name.Offset)
	}
	return c
}

// Position is how many visible characters stand before a cursor; false while its character is not here. It costs O(log n).
func (t *Text) Position(c Cursor) (uint32, bool) {
	if c == (Cursor{}) {
		return 0, true
	}
	return t.beside(&op.Anchor{Op: op.ID(c[:32]), Offset: binary.BigEndian.Uint32(c[32:])}, true)
}

// beside is the position right before a character, or right behind it; false if it is not here.
func (t *Text) beside(name *op.Anchor, behind bool) (uint32, bool) {
	c := t.charOf(name)
	if c == 0 {
		return 0, false
	}
	n := t.before(c)
	if behind && t.runs[t.where[c]].hidden() == 0 {
		n++
	}
	return n, true
}
