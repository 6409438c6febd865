package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Stable is how many operations are causally stable among some distinct people: each of them has signed that operation, or one
// that follows it (Baquero, Almeida, Shoker: "Making Operation-Based CRDTs Operation-Based", 2014). The log alone proves it, so that
// equal logs agree, and nobody's word counts for another. Who never writes holds all back.
//
// Unlike in the paper nothing may be dropped for it: a person's other device, an edit of an older version and a liar can still
// bring what is concurrent. It costs one pass over the log and its edges for each 64 people.
func (l *Log) Stable(people []op.Key) int {
	stable := len(l.Entries)
	var unstable bitset
	seen := make([]uint64, len(l.Entries)) // by whom of a batch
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
