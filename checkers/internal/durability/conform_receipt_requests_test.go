package durability

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestAuthorKeepsAskingForReceipts checks that a waiting author must ask each lasting honest neighbour in the space
// within a round, whether or not it has asked that neighbour before.
func TestAuthorKeepsAskingForReceipts(t *testing.T) {
	const author, peer, saved = 1, 2, time.Second
	for _, c := range []struct {
		name  string
		play  func(d *Checker, p *trackedOp, round time.Duration)
		asks  int
		fails bool
	}{
		{"never asked", nil, 1, true},
		{"asked long ago", func(d *Checker, p *trackedOp, round time.Duration) { p.noteAsked(peer, saved+1) }, 1, true},
		{"asked a round before the end", func(d *Checker, p *trackedOp, round time.Duration) { p.noteAsked(peer, saved+2) }, 1, false},
		{"gave a receipt", func(d *Checker, p *trackedOp, round time.Duration) {
			p.receipts = []receipt{{host: peer, to: author}}
		}, 0, false},
		{"another gave a receipt", func(d *Checker, p *trackedOp, round time.Duration) {
			p.receipts = []receipt{{host: 3, to: author}}
		}, 1, true},
		{"it has more neighbours to ask", func(d *Checker, p *trackedOp, round time.Duration) { d.peers[author].maxPeers = 3 }, 1, false},
		{"a Byzantine peer", func(d *Checker, p *trackedOp, round time.Duration) { d.History.Truth.Hosts[peer-1].Honest = false }, 0, false},
		{"of another space", func(d *Checker, p *trackedOp, round time.Duration) { d.History.Truth.Hosts[peer-1].Spaces = nil }, 0, false},
		{"a peer that has lost the author", func(d *Checker, p *trackedOp, round time.Duration) { d.peers[peer].lose(author, saved) }, 0, false},
		{"a late handshake", func(d *Checker, p *trackedOp, round time.Duration) { d.peers[peer].since[author] = saved + 2 }, 1, false},
		{"under a fault", func(d *Checker, p *trackedOp, round time.Duration) {
			d.History.Truth.Reach = []truth.Cut{{End: saved + 2 - d.History.Truth.Net.DownMax, Parts: between(author, peer)}}
		}, 1, false},
		{"long after a fault", func(d *Checker, p *trackedOp, round time.Duration) {
			d.History.Truth.Reach = []truth.Cut{{End: saved + 1 - d.History.Truth.Net.DownMax, Parts: between(author, peer)}}
		}, 1, true},
		{"under a fault of others", func(d *Checker, p *trackedOp, round time.Duration) {
			d.History.Truth.Reach = []truth.Cut{{End: time.Hour, Parts: between(author, 3)}}
		}, 1, true},
		{"durable meanwhile", func(d *Checker, p *trackedOp, round time.Duration) {
			d.checkDurable(&sim.Event{Host: author}, &step.Note{}, p)
			d.Violations = 0 // the missing receipts are not what this case tests
		}, 0, false},
	} {
		d := New(all.NewHistory(fixtureTruth(t)))
		for _, x := range [...][2]sim.HostID{{author, peer}, {peer, author}} {
			d.History.Conns.Record(&sim.Event{Kind: sim.OnConnUp, Host: x[0], Input: &step.ConnUp{Conn: step.Conn(x[1]), Peer: sim.AddrOf(x[1])}})
			d.peers[x[0]].onHandshake(x[1], saved/2)
		}
		op := &model.Operation{Host: author}
		op.Header.Space = d.History.Truth.Spaces[0].ID[:]
		p := &trackedOp{op: op, saved: saved, at: -1}
		d.peers[author].awaiting = []*trackedOp{p}
		round := d.History.Truth.Promise(truth.DurabilityTries)
		if c.play != nil {
			c.play(d, p, round)
		}
		d.trackConnections(&sim.Event{Kind: sim.OnConnDown, Host: author, Key: sim.Key{At: saved + round + 2}, Input: &step.ConnDown{Conn: peer}})
		v, failed := violation(d, "durability/receipt-requests")
		if d.askablePeers != c.asks || failed != c.fails || d.Violations > 0 != c.fails || failed && !slices.Equal(v.Hosts, []sim.HostID{author, peer}) {
			t.Errorf("%s: %d neighbours could be asked, %d violations: %s", c.name, d.askablePeers, d.Violations, d.FirstViolation)
		}
	}
}

// violation returns the first violation of a property.
func violation(d *Checker, id string) (sim.Violation, bool) {
	for _, v := range d.Build(sim.End{}, "").Violations {
		if v.Property == id {
			return v, true
		}
	}
	return sim.Violation{}, false
}

func between(x, y sim.HostID) func(a, b sim.HostID) bool {
	return func(a, b sim.HostID) bool { return a == x && b == y }
}

// fixtureTruth returns the ground truth of the shared fixture, for tests that drive the checker directly.
func fixtureTruth(t *testing.T) *truth.Truth {
	return checktest.New(t, func(*truth.Truth) []sim.Checker { return nil }, nil).Truth
}

func TestRepeatedRequestIsDueAfterThePause(t *testing.T) {
	for _, late := range []time.Duration{0, 1} {
		ground := fixtureTruth(t)
		ground.Node.Retry = time.Minute
		for i := range ground.Hosts {
			ground.Hosts[i].Protocol = 5
		}
		s := newOneWrite(ground)
		for _, x := range [...][2]sim.HostID{{1, 2}, {2, 1}} {
			s.onViewChange(&sim.Event{Host: x[0]}, &step.Note{Kind: step.NoteNeighbour, Op: ground.Spaces[0].ID, Peer: sim.AddrOf(x[1]), N: 1})
		}
		s.op.noteAsked(2, time.Second)
		due := time.Second + 5*(time.Minute+ground.Node.StepCPU) + ground.Net.Latency
		s.checkReceiptRequestsFor(1, []*trackedOp{s.op}, due+late)
		if _, failed := violation(s.Checker, "durability/receipt-requests"); failed != (late > 0) {
			t.Errorf("%v after the deadline, the property fails: %v", late, failed)
		}
	}
}
