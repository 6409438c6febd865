package durability

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestLatencyUnderAFault checks that a request counts under a fault only if enough neighbours could give a receipt
// until it was due: neither side lost the other, no partition separated them, and their disks had room. One author's
// late requests do not fail the class.
func TestLatencyUnderAFault(t *testing.T) {
	const author = 1
	peers := []sim.HostID{2, 3}
	for _, c := range []struct {
		name    string
		late    int
		play    func(d *Checker, due time.Duration)
		checked bool
		fails   bool
	}{
		{"all of one of five authors late", 21, func(d *Checker, _ time.Duration) {
			for i, r := range d.History.Requests[21:] {
				r.Host = sim.HostID(5 + i)
			}
		}, true, false},
		{"all of one of four authors late", 22, func(d *Checker, _ time.Duration) {
			for i, r := range d.History.Requests[22:] {
				r.Host = sim.HostID(5 + i)
			}
		}, true, true},
		{"a fifth late", 5, nil, true, false},
		{"more than a fifth late", 6, nil, true, true},
		{"the author loses a neighbour", 6, func(d *Checker, due time.Duration) { d.peers[author].disconnect(3, due) }, false, false},
		{"the author loses it later", 6, func(d *Checker, due time.Duration) { d.peers[author].disconnect(3, due+1) }, true, true},
		{"the author loses one of two connections", 6, func(d *Checker, due time.Duration) {
			d.peers[author].connect(9, 3)
			d.peers[author].disconnect(9, due)
		}, true, true},
		{"the neighbour loses the author", 6, func(d *Checker, due time.Duration) { d.peers[3].disconnect(author, time.Second/2) }, false, false},
		{"a cut parts them", 6, func(d *Checker, due time.Duration) {
			d.Truth.Cuts = []truth.Cut{{Begin: due, End: due + 1, Parts: func(a, b sim.HostID) bool { return a == author && b == 3 }}}
		}, false, false},
		{"a neighbour's disk is full", 6, func(d *Checker, due time.Duration) {
			d.Truth.Faults = append(d.Truth.Faults, sim.Window{Kind: "full-disk", Begin: due, End: due + 1})
			d.Truth.Reach = []truth.Cut{{}, {Parts: func(a, _ sim.HostID) bool { return a == 3 }}}
		}, false, false},
		{"a cut parts others", 6, func(d *Checker, due time.Duration) {
			d.Truth.Cuts = []truth.Cut{{Begin: due, End: due + 1, Parts: func(a, b sim.HostID) bool { return a == 4 && b == 5 }}}
		}, true, true},
		{"a cut parts them later", 6, func(d *Checker, due time.Duration) {
			d.Truth.Cuts = []truth.Cut{{Begin: due + 1, End: due + 2, Parts: func(a, b sim.HostID) bool { return true }}}
		}, true, true},
	} {
		groundTruth := fixtureTruth(t)
		groundTruth.MinDurable, groundTruth.Faults = 0.8, []sim.Window{{Kind: "lossy", End: time.Hour}}
		d := New(all.NewHistory(groundTruth))
		for _, h := range peers {
			for _, x := range [...][2]sim.HostID{{author, h}, {h, author}} {
				d.peers[x[0]].connect(step.Conn(x[1]), x[1])
				d.peers[x[0]].onHandshake(x[1], time.Second/4)
			}
		}
		op := &model.Operation{Host: author}
		op.Header.Space = groundTruth.Spaces[0].ID[:]
		p := &trackedOp{op: op, saved: time.Second}
		p.receiptSources = d.receiptSources(p)
		d.tracked[decode.Key{1}] = p
		due := p.saved + groundTruth.Promise(truth.DurabilityTries)
		for i := range 25 {
			r := &model.Request{RequestID: model.RequestID{Host: author}, Space: groundTruth.Spaces[0].ID, FirstStatus: step.Accepted, Op: decode.Key{1}, RepliedAt: p.saved, DurableAt: due}
			if i < c.late {
				r.DurableAt++
			}
			d.History.Requests = append(d.History.Requests, r)
		}
		if c.play != nil {
			c.play(d, due)
		}
		end := sim.End{At: time.Minute}
		all := d.latencyClasses(end)
		d.checkLatency(end, all)
		if len(all[1].times) > 0 != c.checked || d.Violations > 0 != c.fails {
			t.Errorf("%s: %d requests checked, %d violations: %s", c.name, len(all[1].times), d.Violations, d.FirstViolation)
		}
		if v, failed := violation(d, "durability/durable-latency"); failed != c.fails ||
			failed && (v.Symptom != sim.Shortfall || v.FaultFree || v.Within != (due-p.saved).Round(time.Millisecond)) {
			t.Errorf("%s: violation %+v", c.name, v)
		}
	}
}
