package journal

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Queues reports the length and bound of each of the journal's queues.
func (j *Journal) Queues(report step.Gauge) {
	for _, l := range j.logs {
		names, share, evicted := l.queueNames(), 0, 0
		for _, x := range l.buffer.shares {
			share, evicted = max(share, x.bytes), max(evicted, x.evicted)
		}
		report(names.waiting, l.buffer.received(), maxShares*l.buffer.maxWaiting())
		report(names.waitingBytes, l.buffer.bytes, maxShares*MaxWaitingBytes)
		report(names.shareBytes, share, MaxWaitingBytes)
		report(names.shareEvicted, evicted, l.buffer.maxWaiting())
		report(names.missing, len(l.buffer.wanted), 0)
		report(names.refused, len(l.refused.reasons), j.limits.Of(limits.RefusedOpsLimit))
		report(names.pending, len(l.local.pending), 0)
	}
	report("journal.unsaved", len(j.disk.unwritten), 0)
	report("journal.commits", len(j.disk.inFlight), 0)
}

// queueNames are the names of a log's queues, which are reported at every sample.
type queueNames struct {
	waiting, waitingBytes, shareBytes, shareEvicted, missing, refused, pending string
}

func (l *Log) queueNames() *queueNames {
	if l.names == nil {
		s := l.ID.String()[:8]
		l.names = &queueNames{
			waiting: "journal.waiting." + s, waitingBytes: "journal.waiting-bytes." + s,
			shareBytes: "journal.share-bytes." + s, shareEvicted: "journal.share-evicted." + s,
			missing: "journal.missing." + s, refused: "journal.refused." + s, pending: "journal.pending." + s,
		}
	}
	return l.names
}
