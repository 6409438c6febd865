package editor

import "encoding/binary"

// secondCopies returns the characters of the line's rewrites that an older rewrite has too. They are not shown, even before a
// device deletes them. A rewrite replaces restored text piece by piece, each with a deletion and an insertion.
func (h *history) secondCopies() map[cursor]bool {
	type copied struct {
		original cursor
		value    rune
	}
	seen, second := map[copied]bool{}, map[cursor]bool{}
	for _, o := range h.writers {
		if o.RewrittenDocument() != h.document || h.isUndone(o) {
			continue
		}
		for edits := editsOf(o, h.document); len(edits) >= 2 && edits[0].deleted > 0 && edits[1].deleted == 0; edits = edits[2:] {
			for i, value := range edits[1].text {
				c := copied{advance(edits[0].first, i), value}
				second[advance(edits[1].first, i)] = seen[c]
				seen[c] = true
			}
		}
	}
	return second
}

// advance returns the cursor of a later character of the same operation.
func advance(c cursor, by int) cursor {
	return cursorOf([32]byte(c[:32]), uint64(binary.BigEndian.Uint32(c[32:]))+uint64(by))
}
