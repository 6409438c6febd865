package main

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// showRun adds a run to a meter. Call update as it progresses, and done when it ends.
func showRun(m meter.Meter, name string) (update func(sim.Progress), done func()) {
	began := time.Now()
	show, done := m.Start(name)
	return func(p sim.Progress) {
		show(meter.Progress{Done: int64(p.At), Total: int64(p.End), Text: func() string { return progressText(p, time.Since(began)) }})
	}, done
}

// progressText formats progress: virtual time, events per wall second, and speed relative to real time.
func progressText(p sim.Progress, elapsed time.Duration) string {
	wall := max(elapsed.Seconds(), 1e-3)
	return fmt.Sprintf("%.1f of %.1f s virtual · %s events/s · %s× real time", p.At.Seconds(), p.End.Seconds(), short(float64(p.Events)/wall), results.Figure(p.At.Seconds()/wall))
}
