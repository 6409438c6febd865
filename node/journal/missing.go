package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Beyond returns the ascending indexes of the entries that a peer lacks, given its heads and its operation count: all
// entries outside the causal closure of the heads, forked or not. The scan stops at the oldest such entry. ok is false
// unless there are heads and all of them are admitted here.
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

// Owing returns the peer that first sent an operation which depends on the missing operation id. ok is false if id is
// not missing.
func (l *Log) Owing(id op.ID) (peer step.Addr, ok bool) {
	if n := l.buffer.wanted[id]; n != nil && n.queued {
		return n.share.peer, true
	}
	return 0, false
}

// Forgotten reports whether an operation has arrived, but was evicted from the full causal buffer and has not come again.
func (l *Log) Forgotten(id op.ID) bool {
	n := l.buffer.wanted[id]
	return n != nil && n.evicted
}
