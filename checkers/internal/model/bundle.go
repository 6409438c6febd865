package model

import (
	"bytes"
	"encoding/binary"
)

// ParseBundle returns the complete operations in an exported file, and whether the file is intact.
func ParseBundle(b []byte) (ops [][]byte, intact bool) {
	b, ok := bytes.CutPrefix(b, []byte("lgos-space-1\n"))
	count, n := binary.Uvarint(b)
	if !ok || n <= 0 {
		return nil, false
	}
	for b = b[n:]; uint64(len(ops)) < count; {
		size, n := binary.Uvarint(b)
		if n <= 0 {
			return ops, false
		}
		end, before := min(size, uint64(len(b)-n)), len(ops)
		Unpack(b[n:n+int(end)], func(raw []byte) bool { ops = append(ops, raw); return true })
		if b = b[n+int(end):]; end < size || len(ops) == before {
			return ops, false
		}
	}
	return ops, len(b) == 0 && uint64(len(ops)) == count
}
