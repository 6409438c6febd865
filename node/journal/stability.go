package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Stable returns the number of operations that are causally stable among a set of distinct identities: each identity
// has signed the operation or a descendant (Baquero, Almeida, Shoker: "Making Operation-Based CRDTs Operation-Based",
// 2014). The log alone proves this, so equal logs agree and no identity can vouch for another. An identity that never
// writes keeps every operation unstable.
//
// Unlike in the paper, stability allows no garbage collection: a user's other device, an edit of an older version or a
// Byzantine node can still produce concurrent operations. The cost is one pass over the log and its edges per 64
// identities.
func (l *Log) Stable(people []op.Key) int {
	stable := len(l.Entries)
	var unstable bitset
	seen := make([]uint64, len(l.Entries)) // per entry, the identities of the batch that have seen it
	for batch := range slices.Chunk(people, 64) {
		bit, all := map[op.Key]uint64{}, uint64(0)
		for i, who := range batch {
			bit[who] = 1 << i
			all |= bit[who]
		}
		clear(seen)
		for _, e := range slices.Backward(l.Entries) {
			by := seen[e.Index] | bit[*l.Author(e)]
			for c := range l.Causes(e) {
				seen[c] |= by
			}
			if by != all && !unstable.has(e.Index) {
				unstable.set(e.Index)
				stable--
			}
		}
	}
	return stable
}
