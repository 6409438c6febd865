package replica

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Reserve configures the replacement of a space's failed beacons (REP-2).
type Reserve struct {
	Spares []step.Addr   // beacons that replicate the space, in order of preference
	After  time.Duration // a beacon that is silent for this long is replaced; at least LeastSilence
}

// Timing of the failure detector.
const (
	ProbeEvery   = time.Second
	aliveWindow  = 3 * ProbeEvery // a beacon that answered within this time counts as alive
	LeastSilence = 2 * aliveWindow
)

// failureDetector monitors a space's beacons from an owner's node. It is unreliable (Chandra and Toueg, JACM 1996), and
// owners may disagree. A replacement is an ordinary reconfiguration, so a false suspicion costs a spare but never safety.
type failureDetector struct {
	Reserve
	probe         uint64                      // the request number of all its probes
	lastHeard     map[step.Addr]time.Duration // last answer from each probed beacon; 0 means never
	noMajorityAt  time.Duration               // when it last lacked a live majority; earlier silence proves nothing
	since         map[step.Addr]time.Duration // when it learned that each beacon is in the newest placement
	placement     proposal                    // that placement
	nextReplaceAt time.Duration               // no other replacement starts before this time
}

// Reserve sets the spare beacons of a space, which must have been added.
func (q *Quorums) Reserve(id op.SpaceID, r Reserve) {
	q.asks++
	q.space(id).detector = &failureDetector{Reserve: r, probe: q.asks, lastHeard: map[step.Addr]time.Duration{}}
}

// Watch, on an owner's node, probes the beacons and spares and replaces silent beacons. A probe is an empty write, so a
// beacon whose disk is failing does not answer it either. Watch reports whether it must be called again after
// ProbeEvery.
func (q *Quorums) Watch(now time.Duration, out *step.Effects) (watches bool) {
	for _, s := range q.spaces {
		w, p := s.detector, s.newest()
		if w == nil || !q.host.Owner(s.log, q.host.Person()) {
			continue
		}
		watches = true
		alive := func(b step.Addr) bool { return w.lastHeard[b] > 0 && now < w.lastHeard[b]+aliveWindow }
		if absent := slices.DeleteFunc(slices.Clone(p.Beacons), alive); 2*len(absent) >= len(p.Beacons) {
			w.noMajorityAt = now
		}
		if w.placement.op != p.op || !slices.Equal(w.placement.Beacons, p.Beacons) {
			w.setPlacement(p, now)
		}
		free := slices.DeleteFunc(slices.Clone(w.Spares), func(b step.Addr) bool { return slices.Contains(p.Beacons, b) })
		for _, b := range slices.Concat(p.Beacons, free) {
			if l := q.host.Links.Reach(b, out); l != nil && l.Version >= wire.V3 && l.Open(s.log.ID) && l.Roomy() {
				q.host.Links.Send(l, step.Reliable, &wire.Ask{Space: s.log.ID, Number: w.probe, Topic: wire.TopicOps}, out)
			}
		}
		q.replace(s, slices.DeleteFunc(free, func(b step.Addr) bool { return !alive(b) }), now)
	}
	return watches
}

// setPlacement switches to another placement. A beacon that remains in it keeps its period of silence.
func (w *failureDetector) setPlacement(p proposal, now time.Duration) {
	since := map[step.Addr]time.Duration{}
	for _, b := range p.Beacons {
		since[b] = cmp.Or(w.since[b], now)
	}
	w.since, w.placement, w.nextReplaceAt = since, p, 0
}

// onProbeAnswer records an answer if it belongs to a probe.
func (s *space) onProbeAnswer(peer step.Addr, f *wire.Answer, now time.Duration) {
	if w := s.detector; w != nil && f.Number == w.probe && (slices.Contains(s.beacons, peer) || slices.Contains(w.Spares, peer)) {
		w.lastHeard[peer] = now
	}
}

// replace proposes spares in place of the silent beacons, unless a reconfiguration is in progress. A spare obtains the
// space like any other replica. The old placement stays active until its retirement, which causally follows everything
// that was durable.
func (q *Quorums) replace(s *space, spares []step.Addr, now time.Duration) {
	w, from, epoch := s.detector, s.newest(), s.epoch
	to := Placement{slices.Clone(from.Beacons), from.Acks}
	for i, b := range to.Beacons {
		if len(spares) > 0 && now >= max(w.lastHeard[b], w.since[b], w.noMajorityAt)+w.After {
			to.Beacons[i], spares = spares[0], spares[1:]
		}
	}
	if len(s.active) > 1 || now < w.nextReplaceAt || slices.Equal(to.Beacons, from.Beacons) {
		return
	}
	w.nextReplaceAt = now + roundTimeout
	q.begin(&round{space: s, topic: wire.TopicHeads, proposed: to, failed: func() {}, done: func([]step.Addr, *step.Effects) {
		if d := (placementChange{Placement: to}).draft(); s.epoch == epoch && q.host.Owner(s.log, q.host.Person()) {
			_ = q.host.Author(s.log.ID, &d, Unasked) // a failure is retried after nextReplaceAt
		}
	}}, now)
}
