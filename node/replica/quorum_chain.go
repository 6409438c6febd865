package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A backlog crosses a slow uplink little more than once. One beacon, the lead, gets every round. The others of the quorum fetch the
// operations from it, and are sent only one round in several. A beacon that names an operation has all its ancestors on its disk, so
// that answer counts for the rounds before it too.

const (
	chainStride = 6              // rounds, of which the other beacons are sent one
	chainDelay  = timing.CatchUp // for them to fetch what the lead has stored
)

// hasBacklog reports whether more writes wait in a space than typing would explain.
func (s *space) hasBacklog() bool { return s.writes > typedWrites || len(s.unsent) > 0 }

// noteProgress tells the overlay if more beacons have named a write of a backlog than ever before. A repeated answer is no progress:
// the other beacons may be waiting for a pull, which a leaf turns away while its writes are being stored.
func (q *Quorums) noteProgress(r *round, now time.Duration) {
	if now >= r.batch[0].savedAt+timing.Retry {
		q.host.Links.NoteUnstored()
	}
	isCrossing := func(v vote) bool { return v.number != 0 && v.repeats == 0 && v.request.IsCarried() }
	if slices.ContainsFunc(r.votes, isCrossing) { // a large round outlasts its reservation, and the next would then wait behind files
		q.host.Links.Uplink().Reserve(now)
	}
	if r.lastAnswerAt() != now {
		return
	}
	for _, p := range r.batch {
		named := 0
		for i := range r.votes {
			if r.votes[i].named[p.entry] {
				named++
			}
		}
		if named > p.mostNamed {
			p.mostNamed = named
			q.host.Links.NoteStored()
		}
	}
}

// leadOf returns the beacon that is sent a space's backlog first, or 0 if all chosen beacons are sent all of it.
func (q *Quorums) leadOf(s *space, quorum []step.Addr) step.Addr {
	if len(quorum) < 2 || q.hasOneRound() || !s.hasBacklog() || !q.host.Links.Pace().Chained {
		return 0
	}
	return quorum[0]
}

// hasOneRound reports whether a space may have only one write round open. No later round can then stand for it, so each beacon needs
// its own copy. No other round can use the uplink either, so the copies must overlap, or it would idle until each answer.
func (q *Quorums) hasOneRound() bool { return q.host.Limits.Of(limits.QuorumWritesLimit) == 1 }

// defers reports whether a write round is held back from a beacon other than the lead. That needs time to fetch the rounds that it
// was not sent, if there are any.
func (q *Quorums) defers(r *round, beacon step.Addr, quorum []step.Addr, now time.Duration) bool {
	i := slices.IndexFunc(r.votes, func(v vote) bool { return v.answered && len(v.named) == len(r.set) })
	isUnsent := func(other *round) bool {
		wasAsked := func(v vote) bool { return v.conn != 0 }
		return other.space == r.space && other.topic == wire.TopicOps && !slices.ContainsFunc(other.votes, wasAsked)
	}
	if i < 0 || slices.ContainsFunc(q.rounds, isUnsent) { // first copies go first, since every other host waits for those
		return true
	}
	ahead := quorum[max(slices.Index(quorum, beacon)-1, 0)]
	isOwedAhead := func(other *round) bool {
		return other.space == r.space && other.isDeferred && !other.vote(ahead).answered && other.beganAt <= r.votes[i].answeredAt
	}
	if slices.ContainsFunc(q.rounds, isOwedAhead) { // one beacon after the other, since the first honest one passes the backlog on
		return true
	}
	isSkipped := func(earlier *round) bool {
		return earlier.space == r.space && earlier.number < r.number && earlier.isDeferred && earlier.vote(beacon).conn == 0
	}
	if now < r.votes[i].answeredAt+chainDelay && slices.ContainsFunc(q.rounds, isSkipped) {
		return true
	}
	isRefused := func(later *round) bool { return r.isImpliedBy(later) && later.isRefusedBy(beacon) }
	if slices.ContainsFunc(q.rounds, isRefused) { // that round is not repeated before this one has ended
		return false
	}
	isOfBacklog := func(later *round) bool { // a trickle of new writes would postpone this one again and again
		return r.isImpliedBy(later) && (later.beganAt <= r.votes[i].answeredAt || len(r.space.unsent) > 0)
	}
	return r.number%chainStride != 0 && slices.ContainsFunc(q.rounds, isOfBacklog)
}

// isRefusedBy reports whether a beacon has answered a write round without naming all its operations, since it lacked their ancestors.
func (r *round) isRefusedBy(beacon step.Addr) bool {
	v := r.vote(beacon)
	return v.answered && len(v.named) < len(r.set)
}

// isImpliedBy reports whether a beacon that has stored another write round has stored this one. It may lack an ancestor's payloads.
func (r *round) isImpliedBy(later *round) bool {
	if later.space != r.space || later.topic != wire.TopicOps || later.number <= r.number {
		return false
	}
	last := later.set[len(later.set)-1]
	return !slices.ContainsFunc(r.set, func(e *journal.Entry) bool {
		return len(e.Op.Payloads) > 0 || !r.space.log.Before(e.Index, last.Index)
	})
}

// passOnAnswer lets a beacon's answer to a write round count for the earlier rounds that it has not been sent.
func (q *Quorums) passOnAnswer(later *round, v *vote) {
	if later.topic != wire.TopicOps {
		return
	}
	if later.gather(); !later.agrees(v) {
		return
	}
	for _, r := range q.rounds {
		if !r.isDeferred || r.vote(v.beacon).conn != 0 || !r.isImpliedBy(later) {
			continue
		}
		implied := *v
		implied.named, implied.unknown = map[*journal.Entry]bool{}, nil
		for _, e := range r.set {
			implied.named[e] = true
		}
		*r.vote(v.beacon) = implied
	}
}
