package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// round asks the beacons of a space until a quorum agrees on a set of operations, or its time is over.
//
// A write begins with its set. A read gathers it from the answers, and writes back to each beacon what that lacks (Attiya, Bar-Noy
// and Dolev, JACM 1995). One write-back is not enough for sets, as it is for a register: two readers could return {a} and {b}. So
// it goes on until a quorum has named exactly the set (lattice agreement: Faleiro et al., PODC 2012); what a beacon names only grows,
// and quorums meet, so that of two results one contains the other. Each further turn is owed to a concurrent write.
type round struct {
	space   *space
	topic   wire.Topic
	element op.Element
	set     []*journal.Entry // causes first
	trial   Placement        // not in force, and to answer too
	until   time.Duration
	votes   []vote
	done    func(by []step.Addr, out *step.Effects)
	failed  func()
}

// vote is what one beacon was asked in a round, and what it said last.
type vote struct {
	beacon step.Addr
	conn   step.Conn
	number uint64        // of the Ask that is not answered; 0 is none
	size   int           // of the round's set then
	again  time.Duration // when the same may be asked once more

	said    bool
	partial bool
	more    bool   // its answer was full
	heard   uint32 // how many it has named over conn: there its list for an element only grows
	epoch   [16]byte
	named   map[*journal.Entry]bool
	unknown []op.ID // named too, and not admitted here
}

// batchBytes of operations end a frame.
const batchBytes = 32 << 10

// vote finds or makes that of a beacon. It is valid until the next call.
func (r *round) vote(beacon step.Addr) *vote {
	i := slices.IndexFunc(r.votes, func(v vote) bool { return v.beacon == beacon })
	if i < 0 {
		i, r.votes = len(r.votes), append(r.votes, vote{beacon: beacon})
	}
	return &r.votes[i]
}

// take goes on with what a beacon said, or replaces it.
func (v *vote) take(f *wire.Answer) {
	v.number, v.said, v.partial, v.epoch = 0, true, f.Partial, f.Epoch
	if v.heard == 0 {
		v.named, v.unknown = map[*journal.Entry]bool{}, v.unknown[:0]
	}
	v.heard, v.more = v.heard+uint32(f.IDs.Len()), f.IDs.Len() == wire.MaxAnswer
	for id := range f.IDs.All() {
		v.unknown = append(v.unknown, id)
	}
}

// gather looks up what beacons named. Only what this node has verified and admitted enters the set: a beacon cannot make anything up.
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

// agrees tells whether a beacon has named the set, and nothing else that matters.
func (r *round) agrees(v *vote) bool {
	return v.said && !v.more && v.epoch == r.space.epoch && len(v.unknown) == 0 && len(v.named) == len(r.set)
}

// quorum gives the beacons that agree and forgot nothing, and tells whether they are enough of each placement. For heads a majority is,
// which meets every other quorum; or all, whatever they forgot, for then nobody is left who knows more.
func (r *round) quorum(self step.Addr) (by []step.Addr, enough bool) {
	heard := []step.Addr{self}
	for i := range r.votes {
		if v := &r.votes[i]; r.agrees(v) {
			if heard = append(heard, v.beacon); !v.partial {
				by = append(by, v.beacon)
			}
		}
	}
	for _, p := range r.space.inForce {
		n, agree := len(p.Beacons), among(p.Beacons, by)
		if surveyed := r.topic == wire.TopicHeads && (agree > n/2 || among(p.Beacons, heard) == n); !surveyed && agree < p.Acks {
			return nil, false
		}
	}
	return by, among(r.trial.Beacons, by) >= r.trial.Acks
}

func among(beacons, some []step.Addr) (n int) {
	for _, b := range some {
		if slices.Contains(beacons, b) {
			n++
		}
	}
	return n
}

// lacking is one frame's worth of the set that a beacon has not named. A read first hears what it has.
func (r *round) lacking(v *vote) (ops [][]byte) {
	size := 0
	for _, e := range r.set {
		if (v.said && !v.more || r.topic == wire.TopicOps) && !v.named[e] && len(ops) < wire.MaxBatch && size < batchBytes {
			ops, size = append(ops, e.Op.Bytes), size+len(e.Op.Bytes)
		}
	}
	return ops
}
