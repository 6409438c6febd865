package bench

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// gossipObserver collects steady-state metrics from a run.
type gossipObserver struct {
	broadcasts []*broadcast // after finish, in the order of their requests
	warmUp     int          // how many of them come before the steady state
	byRequest  map[uint64]*broadcast
	byID       map[[32]byte]*broadcast
	changes    []viewChange
	trafficMeter

	sessions map[sim.HostID][]session
	views    map[sim.HostID][]viewChange // the current neighbours
	crashes  int
	attacks  int
}

// session is the time from a host's boot to its crash.
type session struct{ begin, end time.Duration }

type broadcast struct {
	writeRequest
	op            [32]byte
	saved         time.Duration  // 0 until its author has saved it, which it does before sending it
	before, after trafficTotal   // when it was saved, and at its last delivery or copy
	copies        volume         // its share of the gossip frames
	took          []float64      // seconds from the request until each other host first applied it
	by            []sim.HostID   // those hosts, in the same order
	reached       netsim.HostSet // the same, as a set
}

type viewChange struct {
	at         time.Duration
	host, peer sim.HostID
	up         bool
	space      [32]byte
}

func newGossipObserver() *gossipObserver {
	return &gossipObserver{
		byID: map[[32]byte]*broadcast{}, byRequest: map[uint64]*broadcast{},
		sessions: map[sim.HostID][]session{}, views: map[sim.HostID][]viewChange{},
		trafficMeter: trafficMeter{ids: map[signatureEnd][32]byte{}, partial: map[linkEnd]*partialFrame{}},
	}
}

func (*gossipObserver) Name() string                   { return "tap" }
func (*gossipObserver) Sample(time.Duration, sim.View) {}
func (*gossipObserver) Wants() sim.Kinds {
	return sim.OnPacket | sim.OnRequest | sim.OnNote | sim.OnBoot | sim.OnCrash
}

func (t *gossipObserver) Verdict(sim.End) sim.Verdict {
	return sim.Verdict{Checker: t.Name(), Checked: len(t.broadcasts)}
}

func (t *gossipObserver) Observe(e *sim.Event) {
	switch e.Kind {
	case sim.OnPacket:
		t.packet(e.Host, e.Input.(*step.Packet))
	case sim.OnRequest:
		if r, ok := takenWrite(e); ok {
			t.add(r)
		}
	case sim.OnBoot:
		t.endSession(e.Host, e.Key.At)
		t.sessions[e.Host] = append(t.sessions[e.Host], session{e.Key.At, math.MaxInt64})
	case sim.OnCrash:
		t.crashes++
		t.endSession(e.Host, e.Key.At)
	case sim.OnNote:
		t.note(e.Host, e.Key.At, e.Effect.(*step.Note))
	}
}

func (t *gossipObserver) add(r writeRequest) {
	s := &broadcast{writeRequest: r}
	t.byRequest[r.id] = s
	t.broadcasts = append(t.broadcasts, s)
}

// endSession ends a host's session, if it has one, and empties its views.
func (t *gossipObserver) endSession(h sim.HostID, at time.Duration) {
	if all := t.sessions[h]; len(all) > 0 {
		last := &all[len(all)-1]
		last.end = min(last.end, at)
	}
	for _, c := range t.views[h] {
		t.changes = append(t.changes, viewChange{at, h, c.peer, false, c.space})
	}
	delete(t.views, h)
}

func (t *gossipObserver) note(h sim.HostID, at time.Duration, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		if s := t.byRequest[uint64(n.N)]; s != nil {
			delete(t.byID, s.op) // an earlier operation for the request only prepared this one
			s.op, t.byID[n.Op] = n.Op, s
			t.ids[endOf(n.Data)] = n.Op
			t.ids[endOf(n.Op[:])] = n.Op // a reference
		}
	case step.NoteSaved:
		if s := t.byID[n.Op]; s != nil {
			s.saved, s.before = at, t.total
		}
	case step.NoteApplied:
		if s := t.byID[n.Op]; s != nil && s.host != h && !s.reached.Has(h) {
			s.took = append(s.took, (at - s.asked).Seconds())
			s.by = append(s.by, h)
			s.reached.Add(h)
			t.total.deliveries++
			s.after = t.total
		}
	case step.NoteNeighbour:
		c := viewChange{at, h, sim.HostOf(n.Peer), n.N > 0, n.Op}
		t.changes = append(t.changes, c)
		t.views[h] = slices.DeleteFunc(t.views[h], func(v viewChange) bool { return v.peer == c.peer && v.space == c.space })
		if c.up {
			t.views[h] = append(t.views[h], c)
		}
	case step.NoteLie:
		t.attacks++
	}
}

// finish adds the requests that no host has taken, and ends the warm-up. That is the first half of the broadcasts, which build
// the tree and open the congestion windows. It ends earlier if a fault begins, since the fault's effect is to be measured.
func (t *gossipObserver) finish(waiting []writeRequest, faults []results.Fault) {
	for _, r := range waiting {
		t.add(r)
	}
	slices.SortStableFunc(t.broadcasts, func(a, b *broadcast) int { return cmp.Compare(a.asked, b.asked) })
	t.warmUp = len(t.broadcasts) / 2
	for _, f := range faults {
		for t.warmUp > 0 && t.broadcasts[t.warmUp-1].asked >= time.Duration(f.Begin) {
			t.warmUp--
		}
	}
}

// steady returns the broadcasts after the warm-up.
func (t *gossipObserver) steady() []*broadcast { return t.broadcasts[t.warmUp:] }

// adversity returns the metrics that show whether a scenario's churn and attackers did anything.
func (t *gossipObserver) adversity() []results.Metric {
	return []results.Metric{{Name: "crashes and closed tabs", Value: float64(t.crashes)}, {Name: "Byzantine actions", Value: float64(t.attacks)}}
}

// degree returns the mean size of the active views just before a given time. Those of a host that is down are empty.
func (t *gossipObserver) degree(before time.Duration) float64 {
	type view struct {
		host  sim.HostID
		space [32]byte
	}
	ends, views := 0, map[view]bool{}
	for _, c := range t.changes {
		if views[view{c.host, c.space}] = true; c.at < before && c.up {
			ends++
		} else if c.at < before {
			ends--
		}
	}
	return float64(ends) / float64(max(1, len(views)))
}
