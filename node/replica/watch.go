package replica

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Reserve is what takes the place of a space's beacons when they fail (REP-2).
type Reserve struct {
	Spares []step.Addr   // beacons that hold the space, the preferred first
	After  time.Duration // a beacon that has not answered for so long is replaced; LeastSilence at least
}

// Times of watching beacons.
const (
	ProbeEvery   = time.Second
	lately       = 3 * ProbeEvery // who has answered within this is there
	LeastSilence = 2 * lately
)

// watch is the failure detector of an owner's node. It may err (Chandra and Toueg, JACM 1996), and owners may disagree: a replacement
// is a move like any other, so that this costs a spare, and never safety.
type watch struct {
	Reserve
	probe uint64                      // the number of all its questions
	heard map[step.Addr]time.Duration // when those who are asked answered last; 0 is never
	blind time.Duration               // when it last heard no majority: silence until then tells nothing
	since map[step.Addr]time.Duration // when it learned that the beacons of the newest placement are such
	of    *op.Operation               // that placement
	busy  time.Duration               // until when no other replacement is begun
}

// Reserve gives a space that was added its spares.
func (q *Quorums) Reserve(id op.SpaceID, r Reserve) {
	q.asks++
	q.space(id).watch = &watch{Reserve: r, probe: q.asks, heard: map[step.Addr]time.Duration{}}
}

// Watch has an owner's node probe beacons and spares, and replace who is silent. A probe is an empty write, which a beacon leaves
// unanswered also while its disk fails it. It tells whether it is to be called again after ProbeEvery.
func (q *Quorums) Watch(now time.Duration, out *step.Effects) (watches bool) {
	for _, s := range q.spaces {
		w, p := s.watch, s.newest()
		if w == nil || !q.host.Owner(s.log, q.host.Person()) {
			continue
		}
		watches = true
		there := func(b step.Addr) bool { return w.heard[b] > 0 && now < w.heard[b]+lately }
		if absent := slices.DeleteFunc(slices.Clone(p.Beacons), there); 2*len(absent) >= len(p.Beacons) {
			w.blind = now
		}
		if w.of != p.op {
			w.adopt(p, now)
		}
		free := slices.DeleteFunc(slices.Clone(w.Spares), func(b step.Addr) bool { return slices.Contains(p.Beacons, b) })
		for _, b := range slices.Concat(p.Beacons, free) {
			if l := q.host.Links.Reach(b, out); l != nil && l.Version >= wire.V3 && l.Open(s.log.ID) && l.Roomy() {
				q.host.Links.Send(l, step.Reliable, &wire.Ask{Space: s.log.ID, Number: w.probe, Topic: wire.TopicOps}, out)
			}
		}
		q.replace(s, slices.DeleteFunc(free, func(b step.Addr) bool { return !there(b) }), now)
	}
	return watches
}

// adopt turns to another placement. The silence of a beacon that stays goes on.
func (w *watch) adopt(p proposal, now time.Duration) {
	since := map[step.Addr]time.Duration{}
	for _, b := range p.Beacons {
		since[b] = cmp.Or(w.since[b], now)
	}
	w.since, w.of, w.busy = since, p.op, 0
}

// probed takes what may be the answer to a probe.
func (s *space) probed(peer step.Addr, f *wire.Answer, now time.Duration) {
	if w := s.watch; w != nil && f.Number == w.probe && (slices.Contains(s.beacons, peer) || slices.Contains(w.Spares, peer)) {
		w.heard[peer] = now
	}
}

// replace proposes spares in the places of the silent, unless a move is under way. A spare comes by the space as any holder does, and
// the former placement is needed until the retirement, which follows all that was durable.
func (q *Quorums) replace(s *space, spares []step.Addr, now time.Duration) {
	w, from, epoch := s.watch, s.newest(), s.epoch
	to := Placement{slices.Clone(from.Beacons), from.Acks}
	for i, b := range to.Beacons {
		if len(spares) > 0 && now >= max(w.heard[b], w.since[b], w.blind)+w.After {
			to.Beacons[i], spares = spares[0], spares[1:]
		}
	}
	if len(s.inForce) > 1 || now < w.busy || slices.Equal(to.Beacons, from.Beacons) {
		return
	}
	w.busy = now + patience
	q.begin(&round{space: s, topic: wire.TopicHeads, trial: to, failed: func() {}, done: func([]step.Addr, *step.Effects) {
		if d := (change{Placement: to}).draft(); s.epoch == epoch && q.host.Owner(s.log, q.host.Person()) {
			_ = q.host.Author(s.log.ID, &d, Unasked) // what fails is begun again
		}
	}}, now)
}
