package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// round queries the beacons of a space until a quorum agrees on a set of operations, or it times out.
//
// A write starts with its set. A read collects the set from the answers and writes back to each beacon what it lacks
// (Attiya, Bar-Noy and Dolev, JACM 1995). One write-back is enough for a register but not for sets: two readers could
// return {a} and {b}. So the read repeats until a quorum has named exactly the set (lattice agreement; Faleiro et al.,
// PODC 2012). A beacon's answers only grow and quorums intersect, so of any two results one contains the other. Each
// extra iteration is due to a concurrent write.
type round struct {
	space    *space
	topic    wire.Topic
	element  op.Element
	set      []*journal.Entry // parents first
	proposed Placement        // not active yet, but a quorum of it must answer too
	deadline time.Duration
	grace    time.Duration // for which a read still takes answers after its deadline, without asking again
	votes    []vote
	done     func(by []step.Addr, out *step.Effects)
	failed   func()

	// Only in a write:
	batch      []*pendingWrite // of the set
	isHeld     bool            // a request waits for the window of a link that is not silent, or for the lead
	number     int             // counts the write rounds of its space
	beganAt    time.Duration
	isDeferred bool // a beacon has been left out; see quorum_chain.go
}

// vote holds the last request to one beacon in a round, and its last answer.
type vote struct {
	beacon  step.Addr
	conn    step.Conn
	number  uint64        // of the outstanding Ask; 0 if there is none
	size    int           // size of the round's set at that time
	retryAt time.Duration // when the same request may be repeated

	answered bool
	partial  bool
	more     bool   // the answer was full, so more may follow
	offset   uint32 // ids received over conn, on which its list for an element is append-only
	epoch    [16]byte
	named    map[*journal.Entry]bool
	unknown  []op.ID // also named, but not admitted here

	// Only in a write:
	request    flow.Request  // the last one
	repeats    int           // of operations that it has answered without
	carriedAt  time.Duration // when the request was last known to be on its way
	answeredAt time.Duration
	isStale    bool // see markStale
	isIgnored  bool // the last request has arrived, and its answer is overdue; see watchRequests
}

// batchBytes limits the bytes of operations in one frame.
const batchBytes = 32 << 10

// vote returns a beacon's vote, creating it if necessary. The pointer is valid until the next call.
func (r *round) vote(beacon step.Addr) *vote {
	i := slices.IndexFunc(r.votes, func(v vote) bool { return v.beacon == beacon })
	if i < 0 {
		i, r.votes = len(r.votes), append(r.votes, vote{beacon: beacon})
	}
	return &r.votes[i]
}

// record stores a beacon's answer, which either continues or replaces the previous one.
func (v *vote) record(f *wire.Answer, now time.Duration) {
	v.answeredAt, v.isIgnored = now, false
	v.number, v.answered, v.partial, v.epoch = 0, true, f.Partial, f.Epoch
	if v.offset == 0 {
		v.named, v.unknown = map[*journal.Entry]bool{}, v.unknown[:0]
	}
	v.offset, v.more = v.offset+uint32(f.IDs.Len()), f.IDs.Len() == wire.MaxAnswer
	for id := range f.IDs.All() {
		v.unknown = append(v.unknown, id)
	}
}

// gather looks up the ids that beacons named. Only operations that this node has verified and admitted enter the set,
// so a beacon cannot invent any.
func (r *round) gather() {
	for i := range r.votes {
		v := &r.votes[i]
		v.unknown = slices.DeleteFunc(v.unknown, func(id op.ID) bool {
			e, held := r.space.log.Get(id)
			if !held {
				return false
			}
			at, in := slices.BinarySearchFunc(r.set, e, byIndex)
			if !in && r.topic == wire.TopicElement && slices.ContainsFunc(e.Op.Mutations, func(m op.Mutation) bool { return m.Element == r.element }) {
				r.set, in = slices.Insert(r.set, at, e), true
			}
			if in {
				v.named[e] = true
			}
			return true
		})
	}
}

// agrees reports whether a beacon has named the whole set and nothing else that is relevant.
func (r *round) agrees(v *vote) bool {
	return v.answered && !v.more && !v.isStale && v.epoch == r.space.epoch && len(v.unknown) == 0 && len(v.named) == len(r.set)
}

// quorum returns the other intact beacons that agree, and reports whether they form a quorum in every placement. For heads a
// majority is enough, since it intersects every other quorum. So are all beacons, intact or not, since nobody is then
// left that knows more.
func (r *round) quorum(self step.Addr) (by []step.Addr, enough bool) {
	responded := []step.Addr{self}
	for i := range r.votes {
		if v := &r.votes[i]; r.agrees(v) {
			if responded = append(responded, v.beacon); !v.partial {
				by = append(by, v.beacon)
			}
		}
	}
	holders := by
	if r.topic == wire.TopicOps && r.space.intact { // a beacon's own write is on its disk
		holders = append(slices.Clip(by), self)
	}
	for _, p := range r.space.active {
		n, agree := len(p.Beacons), countIn(p.Beacons, holders)
		if headsQuorum := r.topic == wire.TopicHeads && (agree > n/2 || countIn(p.Beacons, responded) == n); !headsQuorum && agree < p.Acks {
			return nil, false
		}
	}
	return by, countIn(r.proposed.Beacons, by) >= r.proposed.Acks
}

func countIn(beacons, some []step.Addr) (n int) {
	for _, b := range some {
		if slices.Contains(beacons, b) {
			n++
		}
	}
	return n
}

// lacking returns up to one frame of the operations in the set that a beacon has not named. A read sends none until it
// has the beacon's complete answer.
func (r *round) lacking(v *vote) (ops [][]byte) {
	size := 0
	for _, e := range r.set {
		if (v.answered && !v.more || r.topic == wire.TopicOps) && !v.named[e] && len(ops) < wire.MaxBatch && size < batchBytes {
			ops, size = append(ops, e.Op.Bytes), size+len(e.Op.Bytes)
		}
	}
	return ops
}
