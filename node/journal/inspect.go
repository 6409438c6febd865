package journal

import "github.com/lifegraph-os/lgos-sim/node/step"

// Queues tells how full the journal's queues are.
func (j *Journal) Queues(tell step.Gauge) {
	for _, l := range j.logs {
		s, share := l.ID.String()[:8], 0
		for _, x := range l.buffer.shares {
			share = max(share, x.bytes)
		}
		tell("journal.waiting."+s, len(l.buffer.waiting), maxShares*MaxWaiting)
		tell("journal.waiting-bytes."+s, l.buffer.bytes, maxShares*MaxWaitingBytes)
		tell("journal.share-bytes."+s, share, MaxWaitingBytes)
		tell("journal.missing."+s, len(l.buffer.needs), 0)
		tell("journal.refused."+s, len(l.refused.reasons), maxRefused)
		tell("journal.pending."+s, len(l.own.pending), 0)
	}
	tell("journal.unsaved", len(j.disk.todo), 0)
	tell("journal.commits", len(j.disk.flying), 0)
}
