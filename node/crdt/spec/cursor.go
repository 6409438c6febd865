package spec

import (
	"encoding/binary"
	"slices"
)

// Cursors returns the meaning of a text's cursors after a set of operations. A cursor is the operation and the offset
// (4 bytes, big-endian) of the character to its left, or zero at the start. at[i] is the cursor after i visible
// characters. positions maps every cursor, including those of hidden characters, to the number of visible characters
// before it. A text whose writes are all void does not exist, so it has only the cursor at the start.
func Cursors(ops []Op, element [33]byte, prop string) (at [][36]byte, positions map[[36]byte]int, err error) {
	writes, err := writesTo(ops, element, prop, editText)
	if err != nil {
		return nil, nil, err
	}
	at, positions = [][36]byte{{}}, map[[36]byte]int{{}: 0}
	if !slices.ContainsFunc(writes, func(w write) bool { return !w.op.Void }) {
		return at, positions, nil
	}
	foldCharacters(writes).each(func(c *char) {
		cursor := [36]byte(binary.BigEndian.AppendUint32(c.op.ID[:], c.offset))
		if !c.deleted && !c.op.Void {
			at = append(at, cursor)
		}
		positions[cursor] = len(at) - 1
	})
	return at, positions, nil
}
