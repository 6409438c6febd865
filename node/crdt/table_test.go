package crdt

import (
	"math/rand/v2"
	"testing"
)

// TestTable checks that every number is found as the table grows, however the hashes collide, and that good hashes
// cause almost no false comparisons.
func TestTable(t *testing.T) {
	const n = 800
	for name, c := range map[string]struct {
		bits   uint64
		inVain int
	}{"hashes": {1<<64 - 1, 2}, "one place": {0xffff0000, n / 10}, "one tag": {0x3ff, n * n}, "one hash": {0, n * n}} {
		var table Table
		var hashes []uint64
		r, inVain := rand.New(rand.NewPCG(1, 2)), 0
		find := func(want uint32) (uint32, bool) {
			return table.Find(hashes[want], func(i uint32) bool {
				if i != want {
					inVain++
				}
				return i == want
			})
		}
		for i := range uint32(n) {
			hashes = append(hashes, r.Uint64()&c.bits)
			if _, found := find(i); found {
				t.Fatalf("%s: %d is there before it was added", name, i)
			}
			table.Add(hashes[i], func(i uint32) uint64 { return hashes[i] })
		}
		for i := range uint32(n) {
			if got, found := find(i); !found || got != i {
				t.Fatalf("%s: %d is found as %d, %v", name, i, got, found)
			}
		}
		if inVain > c.inVain || 4*len(table.slots) > 16*n {
			t.Errorf("%s: %d numbers were looked at in vain, in %d slots", name, inVain, len(table.slots))
		}
	}
}
