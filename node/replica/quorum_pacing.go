package replica

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A write round keeps to the windows of its links, and outlasts its deadline while they still carry its requests. A beacon drops
// some requests without a word, so a silent one is probed with an empty write before anything is repeated.

// maxRepeatDoublings limits the pause before operations that a beacon has not named are sent again, which doubles from Pace.
const maxRepeatDoublings = 3

// beaconState is what a client keeps of one beacon between rounds.
type beaconState struct {
	rank     int           // grows with each write round in which its answer counts; see demote
	probeAt  time.Duration // it is not probed before this time
	storedAt time.Duration // when its answer to operations last completed a round's set
}

func writeKey(number uint64) flow.Key { return flow.Key{Kind: flow.QuorumWrite, ID: number} }

func (s *space) stateOf(beacon step.Addr) *beaconState {
	if s.states[beacon] == nil {
		s.states[beacon] = &beaconState{}
	}
	return s.states[beacon]
}

// markStale disregards the answers of a write round that are too far apart. A beacon that has lost its disk waits for roundTimeout
// before it recovers from the others, so it must have been running within that time before the last of them answered.
func (r *round) markStale() {
	last := r.lastAnswerAt()
	for i := range r.votes {
		v := &r.votes[i]
		v.isStale = len(v.named) > 0 && v.request.ReachedAt()+roundTimeout <= last
	}
}

// lastAnswerAt returns when a beacon last named any of a write round's operations.
func (r *round) lastAnswerAt() (last time.Duration) {
	for i := range r.votes {
		if v := &r.votes[i]; len(v.named) > 0 {
			last = max(last, v.answeredAt)
		}
	}
	return last
}

// isUnderWay reports whether a write round may still end without repeating anything.
func (r *round) isUnderWay() bool {
	return r.isHeld || slices.ContainsFunc(r.votes, func(v vote) bool {
		isInTransit := v.number != 0 && v.request.IsCarried()
		mayBeRefreshed := v.isStale && v.request.IsOpen()
		return isInTransit || mayBeRefreshed || r.differsInPlacements(&v)
	})
}

// awaitsOtherBeacons reports whether a write round should outlast the lack of a quorum, because a new one would send its operations
// again to beacons that have them. A fast link can afford that, if later writes then get into the batch.
func (q *Quorums) awaitsOtherBeacons(r *round) bool {
	if len(r.space.unsent) > 0 && !q.host.Links.Pace().InOrder {
		return false
	}
	return slices.ContainsFunc(r.votes, func(v vote) bool { return r.isStoredBy(&v) && v.request.IsOpen() })
}

// differsInPlacements reports whether a beacon has stored a write round's operations, but knew other placements than this node does.
func (r *round) differsInPlacements(v *vote) bool {
	return r.isStoredBy(v) && len(v.unknown) == 0 && v.epoch != r.space.epoch
}

// isStoredBy reports whether a beacon has named all the operations of a write round.
func (r *round) isStoredBy(v *vote) bool { return v.answered && len(v.named) == len(r.set) }

// noteStored records when a beacon has stored a write round. An answer that only reports placements is no such progress.
func (r *round) noteStored(v *vote, f *wire.Answer) {
	if r.topic != wire.TopicOps || f.IDs.Len() == 0 {
		return
	}
	r.gather()
	if r.isStoredBy(v) {
		r.space.stateOf(v.beacon).storedAt = v.answeredAt
	}
}

// hasSetback reports whether a beacon is overdue in a write round, or has answered without agreeing.
func (r *round) hasSetback(patience, now time.Duration) bool {
	return slices.ContainsFunc(r.votes, func(v vote) bool {
		if v.number != 0 {
			return v.request.IsOverdue(patience, now)
		}
		return v.answered && !r.agrees(&v)
	})
}

// patience returns the least silence after which a write goes to other beacons. At a leaf, each change costs another copy. A few
// writes on a link that is not slow can afford that, and must be durable within a round even if one of the chosen beacons has crashed.
func (q *Quorums) patience(s *space) time.Duration {
	switch pace := q.host.Links.Pace(); {
	case !pace.NoSpares:
		return timing.Retry
	case pace.Chained && s.hasBacklog(), pace.OneCopy:
		return timing.LongestWait / 2
	}
	return timing.QuorumRound / 2
}

// follows reports whether a write round has later operations than another of its space. A beacon cannot agree to it before it has those.
func (r *round) follows(other *round) bool {
	isWrite := other.space == r.space && other.topic == wire.TopicOps && len(other.set) > 0
	return isWrite && len(r.set) > 0 && byIndex(other.set[0], r.set[0]) < 0
}

// wouldRefuseAgain reports whether a beacon that has answered a write round without its operations would still lack earlier ones.
//
// While the beacon lacks an ancestor of the first round, it refuses all of them, so a slow host repeats only the first. Once the beacon
// has stored a round, the others follow each other on the connection without waiting for answers. Otherwise each would cost a round
// trip, and the last would miss its deadline on a long path.
func (q *Quorums) wouldRefuseAgain(r *round, v *vote) bool {
	if r.isStoredBy(v) {
		return false
	}
	hasProgressed := r.space.stateOf(v.beacon).storedAt > v.answeredAt
	return slices.ContainsFunc(q.rounds, func(earlier *round) bool {
		if !r.follows(earlier) {
			return false
		}
		ahead := earlier.vote(v.beacon)
		arrivesFirst := ahead.number != 0 && ahead.conn == v.conn
		return !earlier.isStoredBy(ahead) && !(hasProgressed && arrivesFirst)
	})
}

// watchRequests demotes the beacons that have got a write round's request, and leave it unanswered.
//
// Silence does not reveal them. A beacon with a full disk still answers the overlay's probes, and each repeat starts a new timeout. But
// the answer to a probe proves that the request has arrived, so the slow link is no longer a reason to wait.
func (q *Quorums) watchRequests(r *round, now time.Duration, out *step.Effects) {
	for i := range r.votes {
		v := &r.votes[i]
		if v.number == 0 || v.isIgnored || !v.request.IsOpen() {
			continue
		}
		if v.request.IsCarried() {
			v.carriedAt = now
		}
		if !v.request.IsOverdue(timing.Retry, now) {
			continue
		}
		if now >= v.carriedAt+parentsTimeout+Pace {
			v.isIgnored = true
			r.space.demote(v.beacon)
		}
		if l := q.host.Links.Link(v.conn); l != nil && q.host.Links.Pace().NoSpares && !l.Upload().IsIdle() {
			q.probeAround(r.space, l, now, out)
		}
	}
}

// probeAround finds out what holds up an overdue request. An answer on its own link also frees the window of the requests behind it. A
// prompt one of another beacon shows that the node's link is not the cause.
func (q *Quorums) probeAround(s *space, overdue *overlay.Link, now time.Duration, out *step.Effects) {
	q.host.Links.Probe(overdue, out)
	for _, b := range s.beacons {
		if l := q.host.Links.Reach(b, out); s.takesWrites(l) && l.Upload().IsIdle() {
			q.probe(s, l, now, out)
		}
	}
}

// demote ranks a beacon behind all others, however many rounds it has served.
func (s *space) demote(beacon step.Addr) {
	lowest := 0
	for _, b := range s.beacons {
		lowest = min(lowest, s.stateOf(b).rank)
	}
	s.stateOf(beacon).rank = lowest - 1
}

// takesWrites reports whether a link, which may be nil, can carry a space's write rounds.
func (s *space) takesWrites(l *overlay.Link) bool {
	return l != nil && feature.ProtocolLayers.InProtocol(l.Version) && l.Open(s.log.ID)
}

// chooseQuorum returns the beacons to which a space's writes go while all is well, or nil for all. At a leaf they are
// just a quorum, and the others fetch the operations from those.
func (q *Quorums) chooseQuorum(s *space, now time.Duration, out *step.Effects) (chosen []step.Addr) {
	if !q.host.Links.Pace().NoSpares {
		return nil
	}
	for _, p := range s.active {
		responsive := slices.DeleteFunc(slices.Clone(p.Beacons), func(b step.Addr) bool {
			if b == q.host.Self {
				return true
			}
			l := q.host.Links.Reach(b, out)
			return !s.takesWrites(l) || l.Upload().IsSilent(q.patience(s), now) || l.Upload().IsOvertaken(now)
		})
		if len(responsive) < p.Acks {
			return nil
		}
		slices.SortStableFunc(responsive, func(a, b step.Addr) int { return cmp.Compare(s.stateOf(b).rank, s.stateOf(a).rank) })
		chosen = append(chosen, responsive[:p.Acks]...)
	}
	return chosen
}

// askToWrite sends the requests of a write round that are due.
func (q *Quorums) askToWrite(r *round, now time.Duration, out *step.Effects) {
	chosen := q.chooseQuorum(r.space, now, out)
	lead := q.leadOf(r.space, chosen)
	isBehind := q.host.Links.Pace().InOrder && slices.ContainsFunc(q.rounds, r.follows)
	asksAll := r.hasSetback(q.patience(r.space), now) && !isBehind
	r.isHeld = false
	for _, b := range r.space.beacons {
		if b == q.host.Self {
			continue
		}
		v := r.vote(b)
		isOptional := !asksAll && v.conn == 0
		isReplaced := !asksAll && v.isIgnored
		isLeftOut := chosen != nil && !slices.Contains(chosen, b)
		if r.agrees(v) || isLeftOut && (isOptional || isReplaced) {
			continue
		}
		if isOptional && lead != 0 && b != lead && q.defers(r, b, chosen, now) {
			r.isHeld, r.isDeferred = true, true
			continue
		}
		l := q.linkForWrite(r, v, now, out)
		if !r.space.takesWrites(l) || !l.Roomy() {
			continue
		}
		switch isDue := v.isDue(l, now); {
		case v.isStale && v.conn == l.Conn, l.Upload().IsSilent(q.patience(r.space), now):
			q.probe(r.space, l, now, out)
		case !isDue:
		case v.answered && v.conn == l.Conn && isBehind && q.wouldRefuseAgain(r, v):
			r.isHeld = true
		case l.Upload().Allows(q.classOf(r), now):
			q.sendWrite(r, v, l, now, out)
		default:
			r.isHeld = true
		}
	}
}

// classOf returns the class of a write round's next copy. A sole round would fill a leaf's window with its first.
func (q *Quorums) classOf(r *round) flow.Class {
	if q.hasOneRound() && r.copiesInTransit() == 1 {
		return flow.SecondCopies
	}
	return flow.Rounds
}

// copiesInTransit counts the requests of a write round that their links still carry.
func (r *round) copiesInTransit() (n int) {
	for i := range r.votes {
		if v := &r.votes[i]; v.number != 0 && v.request.IsCarried() {
			n++
		}
	}
	return n
}

// linkForWrite returns the link for a write round's next request to a beacon, or nil. There may be two, and only the one on which
// the beacon has named the operations can do without another copy of them. A leaf cannot afford one while that link is open.
func (q *Quorums) linkForWrite(r *round, v *vote, now time.Duration, out *step.Effects) *overlay.Link {
	l := q.host.Links.Link(v.conn)
	if l != nil && (q.host.Links.Pace().NoSpares || r.differsInPlacements(v) && !l.Upload().IsSilent(timing.Retry, now)) {
		return l
	}
	return q.host.Links.Reach(v.beacon, out)
}

// isDue reports whether a beacon that does not agree yet should be sent a write round's operations over a link.
func (v *vote) isDue(l *overlay.Link, now time.Duration) bool {
	switch {
	case v.isStale:
		return v.conn != l.Conn
	case v.number == 0:
		return now >= v.retryAt
	case v.conn != l.Conn:
		return v.request.IsOverdue(timing.Retry, now)
	case v.request.IsCarried():
		return false
	}
	return now >= max(v.request.SentAt()+roundTimeout, v.carriedAt+parentsTimeout+Pace) // until then it may wait at the beacon
}

// sendWrite sends a beacon the operations of a write round. If it has answered without them, one side lacks what the other has,
// so they also reconcile. A beacon that has stored them is only asked again for its placements.
func (q *Quorums) sendWrite(r *round, v *vote, l *overlay.Link, now time.Duration, out *step.Effects) {
	s := r.space
	if v.answered && !v.isStale {
		v.repeats++
		q.compare(s, l, now)
	}
	if v.conn != l.Conn || !r.differsInPlacements(v) {
		clear(v.named) // the beacon names only the operations that it is sent
		v.offset = 0
	}
	q.asks++
	v.conn, v.number, v.isStale, v.isIgnored = l.Conn, q.asks, false, false
	v.retryAt = now + Pace<<min(v.repeats, maxRepeatDoublings)
	ops, size := r.lacking(v), 0
	for _, raw := range ops {
		size += len(raw)
	}
	v.request = l.Upload().Send(writeKey(v.number), size, now)
	if v.repeats == 0 && s.hasBacklog() {
		q.host.Links.Uplink().Reserve(now)
		q.host.Links.NoteBacklog()
	}
	q.host.Carried.report(l, s.log.ID, ops...)
	q.host.Links.Send(l, step.Reliable, &wire.Ask{Space: s.log.ID, Number: v.number, Topic: wire.TopicOps, Ops: ops}, out)
}

// probe sends a beacon an empty write. Its answer shows that the earlier requests have arrived, and that the beacon is running.
func (q *Quorums) probe(s *space, l *overlay.Link, now time.Duration, out *step.Effects) {
	state := s.stateOf(l.Peer)
	if now < state.probeAt {
		return
	}
	state.probeAt = now + timing.Retry
	q.asks++
	l.Upload().Send(writeKey(q.asks), 0, now)
	q.host.Links.Send(l, step.Reliable, &wire.Ask{Space: s.log.ID, Number: q.asks, Topic: wire.TopicOps}, out)
}
