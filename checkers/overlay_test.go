package checkers

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestTopology measures two triangles with one link between them, and without it.
func TestTopology(t *testing.T) {
	g := topology{hosts: []sim.HostID{1, 2, 3, 4, 5, 6}, edges: [][]int{{1, 2}, {0, 2}, {0, 1, 3}, {4, 5, 2}, {3, 5}, {3, 4}}}
	var got tally
	g.measure(&got)
	for i, want := range []float64{14.0 / 6, (4 + 2.0/3) / 6, 54.0 / 30, 16.0 / 6, 1} {
		if m := got.metrics[i]; m.Value < want-1e-9 || m.Value > want+1e-9 {
			t.Errorf("%s is %v, want %v", m.Name, m.Value, want)
		}
	}
	if size, _, outside := g.largest(); size != 6 || outside != 0 {
		t.Errorf("%d are connected, and host %d is not", size, outside)
	}
	g.edges[2], g.edges[3] = g.edges[2][:2], g.edges[3][:2]
	if size, inside, outside := g.largest(); size != 3 || inside != 1 || outside != 4 {
		t.Errorf("%d are connected with host %d, and host %d is not", size, inside, outside)
	}
}

// TestLinksThatCannotBe plants what no small change of a node brings about.
func TestLinksThatCannotBe(t *testing.T) {
	truth := &Truth{Hosts: []Host{{Honest: true, Protocol: 3}, {}}, Views: ViewFigures{Active: 5}}
	for _, c := range []struct {
		judge sim.Checker
		deed  sim.Event
		words string
	}{
		{newOverlay(truth), sim.Event{Kind: sim.OnNote, Effect: &step.Note{Kind: step.NoteNeighbour, Peer: 2, N: 9}}, "a connection that it has not"},
		{newBounds(truth), sim.Event{Kind: sim.OnSend, Effect: &step.Send{Conn: 1, Bytes: make([]byte, step.SendLimit+1)}}, "bytes waiting"},
	} {
		for _, e := range []sim.Event{{Kind: sim.OnBoot}, {Kind: sim.OnConnUp, Input: &step.ConnUp{Conn: 1, Peer: 2}}, c.deed} {
			e.Host, e.Key.At = 1, time.Second
			c.judge.Observe(&e)
		}
		if v := c.judge.Verdict(sim.End{At: time.Second, View: &stage{peers: []*peer{{down: true}, {down: true}}}}); v.Outcome != sim.Fail || !strings.Contains(v.Why, c.words) {
			t.Errorf("%s: %v: %s", v.Checker, v.Outcome, v.Why)
		}
	}
}
