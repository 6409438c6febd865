package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// leafRoundBytes bounds the batches of a leaf. Its window must allow a second one, or the uplink would idle until each answer.
const leafRoundBytes = 15 << 10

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
		n, most, run := 0, q.roundBytes(s, now), q.unbrokenRun(s)
		for size := 0; n < min(run, wire.MaxBatch) && size+len(s.unsent[n].entry.Op.Bytes) <= most && s.unsent[n].entry.Strict(); n++ {
			size += len(s.unsent[n].entry.Op.Bytes)
		}
		batch := slices.Clone(s.unsent[:max(n, 1)])
		s.unsent = s.unsent[len(batch):]
		s.writes++
		q.begin(q.writeRound(s, batch, now), now)
	}
}

// unbrokenRun returns how many of a space's unsent operations come before the next open round. A failed round's operations are queued
// beside much later ones. A batch of both would be repeated first, and be refused until the rounds between them are stored.
func (q *Quorums) unbrokenRun(s *space) int {
	run := len(s.unsent)
	for _, r := range q.rounds {
		if r.space != s || r.topic != wire.TopicOps || len(r.set) == 0 || byIndex(r.set[0], s.unsent[0].entry) <= 0 {
			continue
		}
		isLater := func(p *pendingWrite) bool { return byIndex(p.entry, r.set[0]) > 0 }
		if i := slices.IndexFunc(s.unsent[:run], isLater); i >= 0 {
			run = i
		}
	}
	return run
}

// roundBytes returns the size of a round's batch. The rounds of a space must together keep the link busy, so where fewer than usual
// are allowed, each carries more.
func (q *Quorums) roundBytes(s *space, now time.Duration) int {
	bytes := q.host.Links.Uplink().FrameBytes(now)
	if q.host.Links.Pace().NoSpares { // the rounds must hold most of a backlog, or its end would wait for every copy of its beginning
		backlog := 0
		for _, p := range s.unsent {
			backlog += len(p.entry.Op.Bytes)
		}
		bytes = max(2*bytes, min(2*backlog/limits.QuorumWrites, leafRoundBytes))
	}
	return min(bytes*limits.QuorumWrites/q.host.Limits.Of(limits.QuorumWritesLimit), batchBytes)
}

// writeRound returns the round that writes a batch. If it fails, the rest of the batch is queued again.
func (q *Quorums) writeRound(s *space, batch []*pendingWrite, now time.Duration) *round {
	s.begun++
	r := &round{space: s, topic: wire.TopicOps, batch: batch, number: s.begun, beganAt: now}
	for _, p := range batch {
		r.set = append(r.set, p.entry)
	}
	slices.SortFunc(r.set, byIndex)
	r.failed = func() {
		s.writes--
		s.unsent = slices.Concat(r.batch, s.unsent)
		slices.SortStableFunc(s.unsent, func(a, b *pendingWrite) int { return byIndex(a.entry, b.entry) })
	}
	r.done = func(by []step.Addr, out *step.Effects) {
		s.writes--
		for _, p := range r.batch {
			q.reportDurable(p, by, out)
		}
	}
	return r
}

// tryFinishWrite is tryFinish for a write, whose answers count however late they are.
func (q *Quorums) tryFinishWrite(r *round, now time.Duration, out *step.Effects) bool {
	r.gather()
	if r.space.hasBacklog() {
		q.noteProgress(r, now)
	}
	r.markStale()
	q.finishNamed(r, out)
	by, enough := r.quorum(q.host.Self)
	if enough {
		for _, b := range by {
			r.space.stateOf(b).rank++
		}
		r.done(by, out)
		return true
	}
	q.watchRequests(r, now, out)
	if r.isUnderWay() || q.awaitsOtherBeacons(r) {
		r.deadline = max(r.deadline, now+parentsTimeout+Pace)
	}
	if now < r.deadline {
		return false
	}
	r.failed()
	return true
}

func (q *Quorums) reportDurable(p *pendingWrite, by []step.Addr, out *step.Effects) {
	p.noteDurable(by, q.host.Links.Uplink(), out)
	if !p.recovered {
		q.host.Durable(p.request, p.entry.Op.ID)
	}
}

// finishNamed takes the operations that a quorum has named out of a write round, so that none waits for another of its batch. It
// leaves at least one.
func (q *Quorums) finishNamed(r *round, out *step.Effects) {
	isPartial := func(v vote) bool { return len(v.named) > 0 && len(v.named) < len(r.set) }
	if !slices.ContainsFunc(r.votes, isPartial) {
		return
	}
	r.batch = slices.DeleteFunc(r.batch, func(p *pendingWrite) bool {
		by, enough := r.only(p.entry).quorum(q.host.Self)
		if !enough || len(r.set) == 1 {
			return false
		}
		r.set = slices.DeleteFunc(r.set, func(e *journal.Entry) bool { return e == p.entry })
		for i := range r.votes {
			delete(r.votes[i].named, p.entry)
		}
		q.reportDurable(p, by, out)
		return true
	})
}

// only returns a write round as it would be with a single one of its operations.
func (r *round) only(e *journal.Entry) *round {
	one := &round{space: r.space, topic: r.topic, set: []*journal.Entry{e}}
	for _, v := range r.votes {
		if v.named[e] {
			v.named = map[*journal.Entry]bool{e: true}
			one.votes = append(one.votes, v)
		}
	}
	return one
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
