package durability

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestUnderAFaultWitnessesMustBeInReach: a request counts under a fault where enough neighbours could give a receipt all the time
// until it was due: none is lost by either end, none parted from the author by a cut, none has a full disk. One author's requests are not held against all.
func TestUnderAFaultWitnessesMustBeInReach(t *testing.T) {
	const author = 1
	near := []sim.HostID{2, 3}
	for _, c := range []struct {
		name   string
		late   int
		play   func(d *Checker, due time.Duration)
		judged bool
		fails  bool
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
		{"the author loses a neighbour", 6, func(d *Checker, due time.Duration) { d.near[author].part(3, due) }, false, false},
		{"the author loses it later", 6, func(d *Checker, due time.Duration) { d.near[author].part(3, due+1) }, true, true},
		{"the author loses one of two connections", 6, func(d *Checker, due time.Duration) {
			d.near[author].joins(9, 3)
			d.near[author].part(9, due)
		}, true, true},
		{"the neighbour loses the author", 6, func(d *Checker, due time.Duration) { d.near[3].part(author, time.Second/2) }, false, false},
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
		d := New(model.NewHistory(groundTruth))
		for _, h := range near {
			for _, x := range [...][2]sim.HostID{{author, h}, {h, author}} {
				d.near[x[0]].joins(step.Conn(x[1]), x[1])
				d.near[x[0]].greets(x[1], time.Second/4)
			}
		}
		op := &model.Operation{Host: author}
		op.Header.Space = groundTruth.Spaces[0].ID[:]
		p := &promise{op: op, saved: time.Second}
		p.witnesses = d.witnesses(p)
		d.tracks[decode.Key{1}] = p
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
		all := d.waits(end)
		if d.inTime(end, all); len(all[1].times) > 0 != c.judged || d.Violations > 0 != c.fails {
			t.Errorf("%s: %d requests judged, %d faults: %s", c.name, len(all[1].times), d.Violations, d.FirstViolation)
		}
	}
}
