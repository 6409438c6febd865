package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Beyond gives the indexes, ascending, of what a peer lacks that has count operations under these heads: all that is not in their
// causal past, forked or not. It goes back no further than the oldest of them. It is not ok unless the heads are admitted here.
func (l *Log) Beyond(heads wire.IDs, count uint32) (indexes []uint32, ok bool) {
	past := make([]bool, len(l.Entries))
	for id := range heads.All() {
		var i uint32
		if i, ok = l.Number(id); !ok {
			break
		}
		past[i] = true
	}
	for i := len(past) - 1; ok && i >= 0 && uint32(len(past)-len(indexes)) > count; i-- {
		if !past[i] {
			indexes = append(indexes, uint32(i))
			continue
		}
		for c := range l.Causes(l.Entries[i]) {
			past[c] = true
		}
	}
	slices.Reverse(indexes)
	return indexes, ok
}

// Owing is the peer who first brought an operation for which this one is missing; not ok where it is not missing.
func (l *Log) Owing(id op.ID) (peer step.Addr, ok bool) {
	if n := l.buffer.needs[id]; n != nil && n.listed {
		return n.share.peer, true
	}
	return 0, false
}
