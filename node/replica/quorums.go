package replica

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Timing of requests to beacons and holders.
const (
	Pace         = timing.QuorumPace
	roundTimeout = timing.QuorumRound
	repinDelay   = 4 * time.Second // another beacon is pinned if the current one has had no link for this long
)

// maxReads bounds the client requests that are waiting. Beyond it, the outcome is reported as unknown at once.
const maxReads = limits.RemoteReads

// Unasked is the request id of an operation that this layer signs on its own initiative.
const Unasked = uint64('P') << 56

// ErrUnplaced is returned for a request that needs beacons in a space that has none.
var ErrUnplaced = errors.New("the space has no beacons")

// Links is the part of the overlay that reaches peers other than neighbours, and paces what they are sent.
type Links interface {
	Reach(peer step.Addr, out *step.Effects) *overlay.Link
	Pin(peers ...step.Addr)
	Link(c step.Conn) *overlay.Link
	Send(l *overlay.Link, ch step.Channel, f wire.Frame, out *step.Effects)
	Probe(l *overlay.Link, out *step.Effects)

	Uplink() *flow.Access
	Pace() flow.Pace
	NoteBacklog()
	NoteUnstored()
	NoteStored()
}

// Host is what Quorums needs from its node.
type Host struct {
	Links   Links
	Random  *rand.Rand
	Self    step.Addr                                                 // a beacon's address; 0 on other nodes
	Person  func() op.Key                                             // the signed-in user
	Owner   func(l *journal.Log, who op.Key) bool                     // whether an identity is an owner now
	Author  func(space op.SpaceID, d *op.Draft, request uint64) error // signs a draft
	Compare func(l *overlay.Link, space op.SpaceID)                   // starts reconciliation over the link
	Durable func(request uint64, id op.ID)
	Limits  *limits.Lowered // may be nil
	Carried CarriedFunc     // may be nil

	// ByOwner reports whether an entry's author is an owner in its causal past. It may be nil if owners never change.
	ByOwner func(*journal.Log, *journal.Entry) bool
	// Checkpoints returns the index of a space's checkpoints, or nil. It may be nil if no space has any.
	Checkpoints func(*journal.Log) *finality.Index
	// ByFormerOwner reports whether an entry was signed behind its author's final departure. It goes with Checkpoints.
	ByFormerOwner func(*journal.Log, *journal.Entry) bool
	// Withheld reports whether a copy lacks a payload that is not erased. It may be nil.
	Withheld func(*op.Operation) bool
}

// signedByOwner reports whether an entry may change a placement.
func (h *Host) signedByOwner(l *journal.Log, e *journal.Entry) bool {
	if h.ByOwner == nil {
		return h.Owner(l, *l.Author(e))
	}
	return h.ByOwner(l, e)
}

// Quorums writes to and reads from the beacons of a node's spaces, and moves spaces to other beacons (REP-2, REP-3,
// REP-5). It stays connected to one beacon of each space, and connects to the others only while it has requests for them.
type Quorums struct {
	host   Host
	spaces []*space
	rounds []*round
	asks   uint64
}

// space is the quorum client's state for one space with beacons.
type space struct {
	placementState
	unsent        []*pendingWrite // own operations that are not in a round
	writes        int             // write rounds in progress
	begun         int             // write rounds so far
	pin           step.Addr
	pinnedAt      time.Duration // when pin was chosen or last had a link
	nextRetireAt  time.Duration // no other retirement starts before this time
	nextCompareAt map[step.Addr]time.Duration
	states        map[step.Addr]*beaconState
	detector      *failureDetector // nil if there are no spare beacons
	intact        bool             // this node is a beacon, and has lost nothing that it acknowledged
}

// NewQuorums returns a Quorums with no spaces.
func NewQuorums(h Host) *Quorums { return &Quorums{host: h} }

// Add adds a space with its first placement, which must have passed Check.
func (q *Quorums) Add(log *journal.Log, first Placement) {
	if q.space(log.ID) == nil {
		q.spaces = append(q.spaces, &space{
			placementState: newPlacementState(log, first),
			nextCompareAt:  map[step.Addr]time.Duration{},
			states:         map[step.Addr]*beaconState{},
		})
	}
}

// space returns the state of a space, or nil if it has no beacons.
func (q *Quorums) space(id op.SpaceID) *space {
	if q == nil {
		return nil
	}
	for _, s := range q.spaces {
		if s.log.ID == id {
			return s
		}
	}
	return nil
}

// Placements returns the active placements of a space, oldest first. There are none if it has no beacons.
func (q *Quorums) Placements(id op.SpaceID) (all []Placement) {
	s := q.space(id)
	if s == nil {
		return nil
	}
	s.update(&q.host)
	for _, p := range s.active {
		all = append(all, p.Placement)
	}
	return all
}

// Newest returns the newest placement of a space that has beacons.
func (q *Quorums) Newest(id op.SpaceID) Placement {
	s := q.space(id)
	s.update(&q.host)
	return s.newest().Placement
}

// Read finds the operations on an element. It is linearizable with all other reads and with writes acknowledged as
// durable (REP-5). This node has the operations when show is called. If no quorum answers in time, unknown is called
// instead.
func (q *Quorums) Read(id op.SpaceID, e op.Element, now time.Duration, show func([]*journal.Entry), unknown func()) error {
	r := &round{space: q.space(id), topic: wire.TopicElement, element: e, failed: unknown}
	r.done = func([]step.Addr, *step.Effects) { show(r.set) }
	return q.request(r, now)
}

// Propose drafts the move of a space to other beacons, once quorums of both the new and the current beacons have
// answered. A placement whose beacons never answer could not be retired, and nothing would become durable again.
func (q *Quorums) Propose(id op.SpaceID, to Placement, now time.Duration, sign func(op.Draft), unknown func()) error {
	if err := to.Check(); err != nil {
		return err
	}
	done := func([]step.Addr, *step.Effects) { sign(placementChange{Placement: to}.draft()) }
	return q.request(&round{space: q.space(id), topic: wire.TopicHeads, proposed: to, done: done, failed: unknown}, now)
}

func (q *Quorums) request(r *round, now time.Duration) error {
	switch {
	case r.space == nil:
		return ErrUnplaced
	case len(q.rounds) >= maxReads+q.host.Limits.Of(limits.QuorumWritesLimit)*len(q.spaces):
		r.failed()
	default:
		q.begin(r, now)
	}
	return nil
}

func (q *Quorums) begin(r *round, now time.Duration) {
	r.deadline = now + roundTimeout
	q.rounds = append(q.rounds, r)
}

// Answer handles a beacon's response to a probe or to its latest request in a round.
func (q *Quorums) Answer(l *overlay.Link, f *wire.Answer, now time.Duration) {
	l.Upload().Answer(writeKey(f.Number), now)
	for _, s := range q.spaces {
		s.onProbeAnswer(l.Peer, f, now)
	}
	for _, r := range q.rounds {
		for i := range r.votes {
			if v := &r.votes[i]; v.conn == l.Conn && v.number == f.Number && f.Number != 0 {
				v.record(f, now)
				r.noteStored(v, f)
				q.passOnAnswer(r, v)
			}
		}
	}
}

// Advance does any work that has become possible; call it after every input. It reports whether it must be called again
// within Pace.
func (q *Quorums) Advance(now time.Duration, out *step.Effects) (waits bool) {
	for _, s := range q.spaces {
		s.update(&q.host)
	}
	q.rounds = slices.DeleteFunc(q.rounds, func(r *round) bool { return q.tryFinish(r, now, out) })
	for _, s := range q.spaces {
		q.write(s, now)
		q.retire(s, now)
	}
	for _, r := range q.rounds {
		if r.topic == wire.TopicOps {
			q.askToWrite(r, now, out)
			continue
		}
		for _, beacons := range [...][]step.Addr{r.space.beacons, r.proposed.Beacons} {
			for _, b := range beacons {
				if b != q.host.Self {
					q.ask(r, r.vote(b), now, out)
				}
			}
		}
	}
	return len(q.rounds) > 0
}

func (q *Quorums) tryFinish(r *round, now time.Duration, out *step.Effects) bool {
	if r.topic == wire.TopicOps {
		return q.tryFinishWrite(r, now, out)
	}
	if now >= r.deadline+r.grace {
		r.failed()
		return true
	}
	r.gather()
	by, enough := r.quorum(q.host.Self)
	if enough {
		r.done(by, out)
	}
	return enough
}

// compare starts reconciliation with a beacon, unless it has just done so.
func (q *Quorums) compare(s *space, l *overlay.Link, now time.Duration) {
	if now >= s.nextCompareAt[l.Peer] {
		s.nextCompareAt[l.Peer] = now + 4*Pace
		q.host.Compare(l, s.log.ID)
	}
}

// ask sends a read's request to a beacon that does not agree yet, unless one is in flight. If the request would only
// repeat the last one, one side lacks what the other has, so they also reconcile.
func (q *Quorums) ask(r *round, v *vote, now time.Duration, out *step.Effects) {
	if r.agrees(v) || now >= r.deadline {
		return
	}
	s, l := r.space, q.host.Links.Reach(v.beacon, out)
	if l == nil || l.Version < wire.V3 || !l.Open(s.log.ID) || !l.Roomy() || v.number != 0 && q.host.Links.Link(v.conn) != nil {
		return
	}
	if next := v.more && int(v.offset) == len(v.named); !next && v.answered && (v.more || v.size == len(r.set) || len(v.named) == len(r.set)) {
		if now < v.retryAt {
			return
		}
		q.compare(s, l, now)
		if len(v.unknown) > 0 && v.epoch == s.epoch {
			return // a new answer would only be further ahead of this node
		}
	}
	if v.answered && !v.more {
		v.size = len(r.set)
	}
	if r.topic != wire.TopicElement || v.conn != l.Conn || len(v.unknown) > 0 {
		v.offset = 0
	}
	q.asks++
	v.conn, v.number, v.retryAt = l.Conn, q.asks, now+Pace
	ops := r.lacking(v)
	q.host.Carried.report(l, s.log.ID, ops...)
	q.host.Links.Send(l, step.Reliable, &wire.Ask{Space: s.log.ID, Number: v.number, Topic: r.topic, Element: r.element, From: v.offset, Ops: ops}, out)
}

// retire completes a reconfiguration. Any owner's node does this, whichever node started it.
func (q *Quorums) retire(s *space, now time.Duration) {
	if len(s.active) == 1 || now < s.nextRetireAt || !q.host.Owner(s.log, q.host.Person()) {
		return
	}
	s.nextRetireAt = now + roundTimeout
	q.begin(&round{space: s, topic: wire.TopicHeads, failed: func() {}, done: func([]step.Addr, *step.Effects) {
		if d := s.retirement().draft(); len(s.active) > 1 {
			_ = q.host.Author(s.log.ID, &d, Unasked) // a failure is retried after nextRetireAt
		}
	}}, now)
}

// Pin keeps a link to one beacon of each space, chosen at random to spread the load. On a beacon it keeps links to all
// the other beacons. Call it periodically.
func (q *Quorums) Pin(now time.Duration, out *step.Effects) {
	var pins []step.Addr
	for _, s := range q.spaces {
		if q.host.Self != 0 {
			pins = append(pins, s.beacons...)
			continue
		}
		switch at := slices.Index(s.beacons, s.pin); {
		case at < 0:
			s.pin, s.pinnedAt = s.beacons[q.host.Random.IntN(len(s.beacons))], now
		case q.host.Links.Reach(s.pin, out) != nil:
			s.pinnedAt = now
		case now >= s.pinnedAt+repinDelay:
			s.pin, s.pinnedAt = s.beacons[(at+1)%len(s.beacons)], now
		}
		pins = append(pins, s.pin)
	}
	slices.Sort(pins)
	q.host.Links.Pin(slices.DeleteFunc(slices.Compact(pins), func(b step.Addr) bool { return b == q.host.Self })...)
}
