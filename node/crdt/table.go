package crdt

import "encoding/binary"

// Table is a hash index of the numbers 0, 1, 2, …, whose keys stay with the caller. It takes 5 to 16 bytes per entry,
// where a map with 32-byte keys takes 82. The caller's equality function is rarely called on a mismatch: the spare bits
// of each slot hold a tag from the hash, like the control bytes of a Swiss table.
type Table struct {
	slots []uint32 // linear probing, power-of-two length, at most 3/4 full; low bits: number + 1, high bits: tag
	n     uint32
}

// Hash returns a hash of an id that is itself a cryptographic hash.
func Hash[T ~[32]byte](id *T) uint64 { return binary.LittleEndian.Uint64((*id)[8:16]) }

// Find returns the number that was added under the hash and that equal accepts.
func (t *Table) Find(hash uint64, equal func(uint32) bool) (uint32, bool) {
	if t.n == 0 {
		return 0, false
	}
	mask := uint64(len(t.slots) - 1)
	for at := hash & mask; t.slots[at] != 0; at = (at + 1) & mask {
		if s := t.slots[at] ^ uint32(hash&^mask); uint64(s) <= mask && equal(s-1) {
			return s - 1, true
		}
	}
	return 0, false
}

// Add adds the next number, for a key that is not in the table. hashOf returns the hashes of earlier numbers, for
// growing.
func (t *Table) Add(hash uint64, hashOf func(uint32) uint64) {
	if n := t.n; 4*(int(n)+1) > 3*len(t.slots) {
		*t = Table{slots: make([]uint32, max(4, 2*len(t.slots)))}
		for i := range n { // in the memory order of the keys
			t.put(hashOf(i))
		}
	}
	t.put(hash)
}

func (t *Table) put(hash uint64) {
	mask := uint64(len(t.slots) - 1)
	at := hash & mask
	for t.slots[at] != 0 {
		at = (at + 1) & mask
	}
	t.n++
	t.slots[at] = uint32(hash&^mask) | t.n
}
