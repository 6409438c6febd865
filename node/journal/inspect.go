package journal

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Queues reports the length and bound of each of the journal's queues.
func (j *Journal) Queues(report step.Gauge) {
	for _, l := range j.logs {
		s, share, evicted := l.ID.String()[:8], 0, 0
		for _, x := range l.buffer.shares {
			share, evicted = max(share, x.bytes), max(evicted, x.evicted)
		}
		report("journal.waiting."+s, l.buffer.received(), maxShares*l.buffer.maxWaiting())
		report("journal.waiting-bytes."+s, l.buffer.bytes, maxShares*MaxWaitingBytes)
		report("journal.share-bytes."+s, share, MaxWaitingBytes)
		report("journal.share-evicted."+s, evicted, l.buffer.maxWaiting())
		report("journal.missing."+s, len(l.buffer.wanted), 0)
		report("journal.refused."+s, len(l.refused.reasons), j.limits.Of(limits.RefusedOpsLimit))
		report("journal.pending."+s, len(l.local.pending), 0)
	}
	report("journal.unsaved", len(j.disk.unwritten), 0)
	report("journal.commits", len(j.disk.inFlight), 0)
}
