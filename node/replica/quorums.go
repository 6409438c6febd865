package replica

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Times of what waits for beacons and holders.
const (
	Pace     = 250 * time.Millisecond // the same question is asked no more often
	patience = 8 * time.Second        // a round is given up after this long, and its answers count no more
	pinWait  = 4 * time.Second        // another beacon is pinned when one had no link for so long
)

// maxReads bounds the rounds that wait for a node's person; beyond it the answer is unknown at once.
const maxReads = 64

// Unasked stands for the request of an operation that this layer signs by itself.
const Unasked = uint64('P') << 56

// ErrUnplaced is the answer to what needs beacons, in a space without any.
var ErrUnplaced = errors.New("the space has no beacons")

// Links is the overlay's part in reaching who is no neighbour.
type Links interface {
	Reach(peer step.Addr, out *step.Effects) *overlay.Link
	Pin(peers ...step.Addr)
	Link(c step.Conn) *overlay.Link
	Send(l *overlay.Link, ch step.Channel, f wire.Frame, out *step.Effects)
}

// Host is what Quorums needs of its node.
type Host struct {
	Links   Links
	Random  *rand.Rand
	Self    step.Addr                                                 // of a beacon; 0 of a client
	Person  func() op.Key                                             // who is signed in
	Owner   func(l *journal.Log, who op.Key) bool                     // which never changes
	Author  func(space op.SpaceID, d *op.Draft, request uint64) error // signs
	Compare func(l *overlay.Link, space op.SpaceID)                   // has both ends catch up with each other
	Durable func(request uint64, id op.ID)
}

// Quorums writes to the beacons of a node's spaces, reads from them, and moves spaces to others (REP-2, REP-3, REP-5). It stays
// connected to one beacon of each space, and reaches the others while it has something to ask.
type Quorums struct {
	host   Host
	spaces []*space
	rounds []*round
	asks   uint64
}

// space is what a client has to do in a space with beacons.
type space struct {
	placed
	unsent   []*pending // own operations that are in no round
	writes   int        // rounds with the others
	pin      step.Addr
	pinned   time.Duration // when that was chosen, or last had a link
	retiring time.Duration // until when no other retirement is begun
	compared map[step.Addr]time.Duration
	watch    *watch // nil without spares
}

// NewQuorums knows no space yet.
func NewQuorums(h Host) *Quorums { return &Quorums{host: h} }

// Add takes in a space with its first placement, which has passed Check.
func (q *Quorums) Add(log *journal.Log, first Placement) {
	if q.space(log.ID) == nil {
		q.spaces = append(q.spaces, &space{placed: newPlaced(log, first), compared: map[step.Addr]time.Duration{}})
	}
}

// space is nil where there are no beacons.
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

// Read finds the operations on an element, linearizably with all other reads and with the writes that are called durable (REP-5). This
// node holds them when show is called. Without a quorum in time, unknown is called instead.
func (q *Quorums) Read(id op.SpaceID, e op.Element, now time.Duration, show func([]*journal.Entry), unknown func()) error {
	r := &round{space: q.space(id), topic: wire.TopicElement, element: e, failed: unknown}
	r.done = func([]step.Addr, *step.Effects) { show(r.set) }
	return q.request(r, now)
}

// Propose drafts the move of a space to other beacons, once quorums of these and of the present ones have answered: a placement
// whose beacons never do could not be retired, and nothing would be durable again.
func (q *Quorums) Propose(id op.SpaceID, to Placement, now time.Duration, sign func(op.Draft), unknown func()) error {
	if err := to.Check(); err != nil {
		return err
	}
	done := func([]step.Addr, *step.Effects) { sign(change{Placement: to}.draft()) }
	return q.request(&round{space: q.space(id), topic: wire.TopicHeads, trial: to, done: done, failed: unknown}, now)
}

func (q *Quorums) request(r *round, now time.Duration) error {
	switch {
	case r.space == nil:
		return ErrUnplaced
	case len(q.rounds) >= maxReads+maxWrites*len(q.spaces):
		r.failed()
	default:
		q.begin(r, now)
	}
	return nil
}

func (q *Quorums) begin(r *round, now time.Duration) {
	r.until = now + patience
	q.rounds = append(q.rounds, r)
}

// Answer takes what a beacon says to the last question that it was asked in a round, or to a probe.
func (q *Quorums) Answer(l *overlay.Link, f *wire.Answer, now time.Duration) {
	for _, s := range q.spaces {
		s.probed(l.Peer, f, now)
	}
	for _, r := range q.rounds {
		for i := range r.votes {
			if v := &r.votes[i]; v.conn == l.Conn && v.number == f.Number && f.Number != 0 {
				v.take(f)
			}
		}
	}
}

// Advance does what has become possible; call it after every input. It tells whether it is to be called within Pace.
func (q *Quorums) Advance(now time.Duration, out *step.Effects) (waits bool) {
	for _, s := range q.spaces {
		s.update(q.host.Owner)
	}
	q.rounds = slices.DeleteFunc(q.rounds, func(r *round) bool { return q.ends(r, now, out) })
	for _, s := range q.spaces {
		q.write(s, now)
		q.retire(s, now)
	}
	for _, r := range q.rounds {
		for _, beacons := range [...][]step.Addr{r.space.beacons, r.trial.Beacons} {
			for _, b := range beacons {
				if b != q.host.Self {
					q.ask(r, r.vote(b), now, out)
				}
			}
		}
	}
	return len(q.rounds) > 0
}

func (q *Quorums) ends(r *round, now time.Duration, out *step.Effects) bool {
	if now >= r.until {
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

// ask puts the round's question to a beacon that does not agree, unless it is on its way. Where that is no other than the last time,
// one of the two lacks what the other has.
func (q *Quorums) ask(r *round, v *vote, now time.Duration, out *step.Effects) {
	if r.agrees(v) {
		return
	}
	s, l := r.space, q.host.Links.Reach(v.beacon, out)
	if l == nil || l.Version < wire.V3 || !l.Open(s.log.ID) || !l.Roomy() || v.number != 0 && q.host.Links.Link(v.conn) != nil {
		return
	}
	if next := v.more && int(v.heard) == len(v.named); !next && v.said && (v.more || v.size == len(r.set) || len(v.named) == len(r.set)) {
		if now < v.again {
			return
		}
		if now >= s.compared[v.beacon] {
			s.compared[v.beacon] = now + 4*Pace
			q.host.Compare(l, s.log.ID)
		}
		if len(v.unknown) > 0 && v.epoch == s.epoch {
			return // a later answer would be further ahead
		}
	}
	if v.said && !v.more || r.topic == wire.TopicOps {
		v.size = len(r.set)
	}
	if r.topic == wire.TopicOps {
		clear(v.named) // it names only what it is brought
	}
	if r.topic != wire.TopicElement || v.conn != l.Conn || len(v.unknown) > 0 {
		v.heard = 0
	}
	q.asks++
	v.conn, v.number, v.again = l.Conn, q.asks, now+Pace
	q.host.Links.Send(l, step.Reliable, &wire.Ask{Space: s.log.ID, Number: v.number, Topic: r.topic, Element: r.element, From: v.heard, Ops: r.lacking(v)}, out)
}

// retire has any owner's node finish a move, whoever began it.
func (q *Quorums) retire(s *space, now time.Duration) {
	if len(s.inForce) == 1 || now < s.retiring || !q.host.Owner(s.log, q.host.Person()) {
		return
	}
	s.retiring = now + patience
	q.begin(&round{space: s, topic: wire.TopicHeads, failed: func() {}, done: func([]step.Addr, *step.Effects) {
		if d := s.retirement().draft(); len(s.inForce) > 1 {
			_ = q.host.Author(s.log.ID, &d, Unasked) // what fails is begun again
		}
	}}, now)
}

// Pin keeps a client's link to one beacon of each space, drawn so that they share the load, and a beacon's links to all others; call it
// periodically.
func (q *Quorums) Pin(now time.Duration, out *step.Effects) {
	var pins []step.Addr
	for _, s := range q.spaces {
		if q.host.Self != 0 {
			pins = append(pins, s.beacons...)
			continue
		}
		switch at := slices.Index(s.beacons, s.pin); {
		case at < 0:
			s.pin, s.pinned = s.beacons[q.host.Random.IntN(len(s.beacons))], now
		case q.host.Links.Reach(s.pin, out) != nil:
			s.pinned = now
		case now >= s.pinned+pinWait:
			s.pin, s.pinned = s.beacons[(at+1)%len(s.beacons)], now
		}
		pins = append(pins, s.pin)
	}
	slices.Sort(pins)
	q.host.Links.Pin(slices.DeleteFunc(slices.Compact(pins), func(b step.Addr) bool { return b == q.host.Self })...)
}
