package tasks

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A worker that was out of reach is drawn last until it shows life. While there are tasks, the requester dials it now and then,
// which holds up none of them.

const (
	maxRecallDoublings = 5 // of the pause between two dials, from timing.TaskSilent
	maxRecalls         = 2 // dials in one dispatch
)

// absence is the state of a worker that is out of reach.
type absence struct {
	since    time.Duration
	recalls  int
	recallAt time.Duration
}

func (w *worker) isPresent() bool { return w.absence == nil }

func (ts *Tasks) markAbsent(w *worker) {
	if w.isPresent() {
		w.absence = &absence{since: ts.now.Mono, recallAt: ts.now.Mono + timing.TaskSilent}
		ts.absent = append(ts.absent, w)
	}
}

// markPresent takes a sign of life from a peer.
func (ts *Tasks) markPresent(peer step.Addr) {
	ts.absent = slices.DeleteFunc(ts.absent, func(w *worker) bool {
		if w.terms.Addr == peer {
			w.absence = nil
		}
		return w.isPresent()
	})
}

// recallAbsent looks for signs of life on the links to absent workers, and dials those that are due.
func (ts *Tasks) recallAbsent() {
	dials := 0
	for _, w := range slices.Clone(ts.absent) {
		switch l, x := ts.cfg.Overlay.LinkTo(w.terms.Addr), w.absence; {
		case x == nil: // another device at its address has shown life
		case l != nil && l.HeardAt() > x.since:
			ts.markPresent(w.terms.Addr)
		case ts.now.Mono >= x.recallAt && dials < maxRecalls:
			dials++
			x.recalls++
			x.recallAt = ts.now.Mono + timing.TaskSilent<<min(x.recalls, maxRecallDoublings)
			ts.cfg.Overlay.Reach(w.terms.Addr, ts.out)
		}
	}
}
