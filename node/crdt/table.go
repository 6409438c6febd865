package crdt

import "encoding/binary"

// Table finds the numbers 0, 1, 2, … by the hash of what they stand for, in 5 to 16 bytes each where a map from 32-byte ids takes
// 82: the ids stay where they are. Equality is the caller's, and is hardly ever asked in vain: the bits of a slot that its number
// leaves free hold bits of the hash, as the control bytes of a Swiss table do.
type Table struct {
	slots []uint32 // a power of two of them, at most 3/4 full, probed linearly; below that power the number + 1, above it the tag
	n     uint32
}

// Hash is the hash of an id that is itself a hash.
func Hash[T ~[32]byte](id *T) uint64 { return binary.LittleEndian.Uint64((*id)[8:16]) }

// Find looks for the number that equal accepts among those added under the hash.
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

// Add enters the next number, for something that Find does not find. HashOf gives the hashes of those before it.
func (t *Table) Add(hash uint64, hashOf func(uint32) uint64) {
	if n := t.n; 4*(int(n)+1) > 3*len(t.slots) {
		*t = Table{slots: make([]uint32, max(4, 2*len(t.slots)))}
		for i := range n { // in the order in which they lie in memory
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
