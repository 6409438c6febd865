package sim

import (
	"math"
	"time"
)

// scheduleProbe queues a call of Config.Probe. Its key does not use the global counter, so no other key changes.
func (w *World) scheduleProbe(at time.Duration) {
	if w.cfg.Probe != nil && at <= w.cfg.Plan.End {
		w.queue.push(&entry{at: int64(at), kind: evProbeState, n: math.MaxUint32 - 1})
	}
}

// probe calls Config.Probe, and queues its next call.
func (w *World) probe() {
	w.events-- // not counted as an event of the run
	w.deliverBatch()
	w.watchdog.beat()
	next := w.cfg.Probe(w.now, w)
	w.watchdog.beat()
	if next > w.now {
		w.scheduleProbe(next)
	}
}
