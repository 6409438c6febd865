package op

import (
	"bytes"
	"hash/maphash"
	"maps"
	"unsafe"
	"weak"
)

// internTable maps hashes to byte strings that some node still holds.
type internTable struct {
	entries map[uint64]weakBytes
	pruneAt int // the number of entries at which the dead ones are removed
}

// Intern returns bytes that equal b, and that neither may change afterwards. While any node that shares the store holds the result,
// the others get the same memory, so that a simulation has a large operand once for all hosts.
//
// The store itself keeps nothing alive, and a caller gets only what it has already, so the bytes may be secret. s may be nil.
func (s *Store) Intern(b []byte) []byte {
	if s == nil || len(b) == 0 {
		return b
	}
	h := maphash.Bytes(s.seed, b)
	s.mu.Lock()
	defer s.mu.Unlock()
	t := &s.interned
	if first := t.entries[h].first.Value(); first != nil {
		if held := unsafe.Slice(first, t.entries[h].n); bytes.Equal(held, b) {
			return held
		}
	}
	if t.entries == nil {
		t.entries = map[uint64]weakBytes{}
	}
	if len(t.entries) >= t.pruneAt {
		maps.DeleteFunc(t.entries, func(_ uint64, w weakBytes) bool { return w.first.Value() == nil })
		t.pruneAt = 2 * (len(t.entries) + 1)
	}
	t.entries[h] = weakBytes{weak.Make(&b[0]), len(b)}
	return b[:len(b):len(b)]
}
