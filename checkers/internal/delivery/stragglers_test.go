package delivery_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// faultOn returns an edit of the ground truth that adds a fault on one host for the whole run.
func faultOn(h sim.HostID, kind string) func(*truth.Truth) {
	return func(tr *truth.Truth) {
		tr.Faults = append(tr.Faults, sim.Window{Kind: kind, End: time.Hour})
		tr.Reach = append(tr.Reach, truth.Cut{End: time.Hour, Parts: func(a, b sim.HostID) bool { return a == h || b == h }})
	}
}

// TestStragglers has host 1 reload and then lack an operation for three minutes, while an unrelated host is offline.
// Host 2 was its neighbour. The host catches up before the end, so no deadline of an operation is missed.
func TestStragglers(t *testing.T) {
	join := func(s *checktest.Fixture, peer sim.HostID) {
		s.Note(1, step.Note{Kind: step.NoteNeighbour, Op: s.Space, Peer: sim.AddrOf(peer), N: int64(peer)})
	}
	for _, c := range []struct {
		name          string
		truth         func(*truth.Truth)
		stay          time.Duration // of host 2 in the active view; 0 means 30 s
		before, after func(s *checktest.Fixture)
		skipped       string // the reason; "" if the property is violated
	}{
		{name: "former neighbour is ahead"},
		{name: "current neighbour is ahead", stay: time.Second, after: func(s *checktest.Fixture) { join(s, 3); join(s, 6) }},
		{name: "one Byzantine neighbour", after: func(s *checktest.Fixture) { join(s, 6) }},
		{name: "brief neighbour", stay: time.Second, skipped: "no peer to remember, or disk lost"},
		{name: "disk refused writes", before: func(s *checktest.Fixture) { s.Refuse(1) }, skipped: "no peer to remember, or disk lost"},
		{name: "disk wiped", after: func(s *checktest.Fixture) { s.Event(1, sim.OnBoot, &step.Boot{}, nil) }, skipped: "no peer to remember, or disk lost"},
		{name: "neighbour is gone", after: func(s *checktest.Fixture) { s.Event(2, sim.OnCrash, nil, nil) }, skipped: "known peers down, behind or not honest"},
		{name: "neighbour is offline", truth: faultOn(2, "offline"), skipped: "fault on the host or its peers"},
		{name: "host is offline", truth: faultOn(1, "offline"), skipped: "fault on the host or its peers"},
		{name: "background tab", truth: faultOn(1, "hidden-tab"), after: func(s *checktest.Fixture) { join(s, 2) }, skipped: "fault on the host or its peers"},
		{name: "signaling", truth: func(tr *truth.Truth) { tr.Signals.Services = []sim.HostID{6} }, skipped: "dial needs signaling"},
		{name: "two other neighbours", after: func(s *checktest.Fixture) { s.Event(4, sim.OnCrash, nil, nil); join(s, 4); join(s, 6) }, skipped: "has other neighbours"},
		{name: "release 2", truth: func(tr *truth.Truth) { tr.Hosts[0].Protocol = 2 }, skipped: "older release"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, func(tr *truth.Truth) {
				for i := range tr.Hosts {
					tr.Hosts[i].Protocol = 3
				}
				tr.Views.Cycle = 10 * time.Second
				if faultOn(5, "offline")(tr); c.truth != nil {
					c.truth(tr)
				}
			})
			s.Channel(1)
			if join(s, 2); c.before != nil {
				c.before(s)
			}
			if s.Now += c.stay; c.stay == 0 {
				s.Now += 30 * time.Second
			}
			s.Event(1, sim.OnCrash, nil, nil)
			if s.Boot(1); c.after != nil {
				c.after(s)
			}
			op := withhold(s)
			for range 18 {
				s.Now += 10 * time.Second
				s.Event(3, sim.OnDrained, &step.Drained{}, nil)
			}
			s.Apply(1, op)

			verdict := s.Finish()["delivery"]
			r := verdict.Properties[slices.IndexFunc(verdict.Properties, func(r sim.PropertyResult) bool { return r.ID == "delivery/no-stragglers" })]
			i := slices.IndexFunc(verdict.Violations, func(v sim.Violation) bool { return v.Property == r.ID })
			least := 10
			if len(r.Excused) > 0 { // only the scans after the limit count
				least = 0
			}
			switch {
			case c.skipped == "" && (i < 0 || verdict.Violations[i].Hosts[0] != 1 || verdict.Violations[i].Ops[0] != op.ID):
				t.Errorf("got violations %+v and skips %v, want a violation at host 1", verdict.Violations, r.Skipped)
			case c.skipped != "" && i >= 0:
				t.Errorf("false alarm: %+v", verdict.Violations[i])
			case c.skipped != "" && !slices.ContainsFunc(r.Skipped, func(k sim.Skip) bool { return k.Reason == c.skipped && k.Count > least }):
				t.Errorf("got skips %v, want %q", r.Skipped, c.skipped)
			}
		})
	}
}
