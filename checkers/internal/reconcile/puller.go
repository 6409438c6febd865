package reconcile

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// outgoingPull is the last pull that an honest host started on a link.
type outgoingPull struct {
	number   uint64
	numOps   uint64 // the number of operations that the host declared
	salt     string
	admitted []int32 // what the host had admitted at the start
	at       time.Duration
	waiting  bool // for the supplier's next frame

	cells, rounds, ranges uint64 // sent so far
}

// checkPullerFrame checks a frame that a puller sends. What it sends about its operations is bounded by their number,
// whatever the supplier requests.
func (r *Checker) checkPullerFrame(e *sim.Event, h *hostState, l *link, class byte, f *decode.Frame) {
	number, limits := f.Number(0), &r.History.Truth.Node.Pulls
	if class == pullClass {
		r.onPullStart(e, h, l)
		f.Number(0) // how much of the supplier's log it requests
		l.pull = &outgoingPull{number: number, numOps: f.Number(0), salt: string(f.Take(8)), admitted: h.admitted, at: e.Key.At}
	} else {
		r.props.pullStarted.Check()
	}
	p := l.pull
	if p == nil || p.number != number {
		r.props.pullStarted.Fail(report.On(e, e.Host, l.peer),
			"host %d continued a pull from host %d that it had not started", e.Host, l.peer)
		return
	}
	p.waiting = true
	switch class {
	case cellsClass:
		p.cells, p.rounds = p.cells+f.Number(0), p.rounds+1
		r.props.sketchSize.Check()
		if maxCells := min(uint64(limits.Cells), p.numOps); p.cells > maxCells || p.rounds > uint64(limits.Rounds) {
			v := report.On(e, e.Host, l.peer).Want("at most %d cells in %d frames", maxCells, limits.Rounds)
			r.props.sketchSize.Fail(v.Got("%d in %d", p.cells, p.rounds),
				"host %d, which has %d operations, sent host %d too large a sketch in one pull", e.Host, p.numOps, l.peer)
		}
	case fingerprintsClass: // on each of 8 levels, a range is split into 16 only if it holds more than 16 operations
		p.ranges += max(f.Number(0), 1)
		r.props.fingerprintCount.Check()
		if limit := 16 + 8*p.numOps; p.ranges > limit {
			r.props.fingerprintCount.Fail(report.On(e, e.Host, l.peer).Want("at most %d", limit).Got("%d", p.ranges),
				"host %d, which has %d operations, sent host %d too many range fingerprints in one pull", e.Host, p.numOps, l.peer)
		}
	}
}

// onPullStart checks that a host waits for a supplier that has never failed it before it starts another pull: both
// would supply the same operations. Only a first pull is sure to go to such a supplier.
func (r *Checker) onPullStart(e *sim.Event, h *hostState, l *link) {
	p, timeout := r.props.singlePull, r.History.Truth.Node.CatchUp
	violated, excused := false, false
	for _, other := range h.pulledOn {
		waited := e.Key.At - other.pull.at
		if other.space != l.space || !other.pull.waiting || waited >= timeout*9/10 {
			continue
		}
		if h.totalsFor(other).own != 1 {
			excused = true
			continue
		}
		violated = true
		p.Fail(report.On(e, e.Host, l.peer, other.peer).Want("a wait of %v", timeout).Got("%v", waited),
			"host %d started a pull from host %d while its pull from host %d was unanswered", e.Host, l.peer, other.peer)
	}
	if excused && !violated {
		p.Skip("not the first pull from the awaited peer")
	} else {
		p.Check()
	}
	if h.totalsFor(l).own++; l.pull == nil {
		h.pulledOn = append(h.pulledOn, l)
	}
	if !r.History.Truth.Host(l.peer).Honest {
		r.byzantinePulls++
	}
}
