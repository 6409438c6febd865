package replica

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// enqueue queues an own operation for its space's beacons, and reports whether the space has any.
func (q *Quorums) enqueue(p *pendingWrite) bool {
	s := q.space(p.entry.Op.Space)
	if s != nil {
		s.unsent = append(s.unsent, p)
	}
	return s != nil
}

// write starts rounds for own operations. It sends none that this host could still lose itself. Those that are saved
// while the space has its limit of rounds are batched into the next.
func (q *Quorums) write(s *space, now time.Duration) {
	for len(s.unsent) > 0 && s.unsent[0].entry.Strict() && q.host.Limits.Allows(limits.QuorumWritesLimit, s.writes+1) {
		n := 0
		for size := 0; n < min(len(s.unsent), wire.MaxBatch) && size+len(s.unsent[n].entry.Op.Bytes) <= batchBytes && s.unsent[n].entry.Strict(); n++ {
			size += len(s.unsent[n].entry.Op.Bytes)
		}
		batch := s.unsent[:max(n, 1)]
		s.unsent = s.unsent[len(batch):]
		s.writes++
		q.begin(q.writeRound(s, batch), now)
	}
}

// writeRound returns the round that writes a batch. If it fails, the batch is queued again.
func (q *Quorums) writeRound(s *space, batch []*pendingWrite) *round {
	r := &round{space: s, topic: wire.TopicOps}
	for _, p := range batch {
		r.set = append(r.set, p.entry)
	}
	slices.SortFunc(r.set, byIndex)
	r.failed = func() {
		s.writes--
		s.unsent = slices.Concat(batch, s.unsent)
	}
	r.done = func(by []step.Addr, out *step.Effects) {
		s.writes--
		for _, p := range batch {
			n := out.Note(step.NoteDurable)
			n.Op = p.entry.Op.ID
			for _, b := range by {
				n.Data = binary.BigEndian.AppendUint32(n.Data, uint32(b))
			}
			if !p.recovered {
				q.host.Durable(p.request, p.entry.Op.ID)
			}
		}
	}
	return r
}

// undurable returns the own operations that are waiting for beacons.
func (q *Quorums) undurable() (all []*journal.Entry) {
	if q == nil {
		return nil
	}
	for _, s := range q.spaces {
		for _, p := range s.unsent {
			all = append(all, p.entry)
		}
	}
	for _, r := range q.rounds {
		if r.topic == wire.TopicOps {
			all = append(all, r.set...)
		}
	}
	return all
}

func byIndex(a, b *journal.Entry) int { return int(a.Index) - int(b.Index) }
