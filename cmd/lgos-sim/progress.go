package main

import (
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// firstProgress is how long a run stays silent when its output is not a terminal.
const firstProgress = 20 * time.Second

// nextGap lengthens the pause between progress lines, so that a log stays short. The cap keeps CI services from killing
// a silent job.
func nextGap(gap time.Duration) time.Duration { return min(4*gap, 5*time.Minute) }

// meter shows the progress of runs. Other output goes through it, so that text and progress bars do not overwrite each
// other.
type meter interface {
	io.Writer
	// Start adds a run. Call update as it progresses, and done when it ends.
	Start(name string) (update func(sim.Progress), done func())
	Close()
}

// progressClock formats progress: virtual time, events per wall second, and speed relative to real time.
type progressClock struct{ began time.Time }

func (s progressClock) text(p sim.Progress) string {
	wall := max(time.Since(s.began).Seconds(), 1e-3)
	return fmt.Sprintf("%.1f of %.1f s virtual · %s events/s · %s× real time", p.At.Seconds(), p.End.Seconds(), short(float64(p.Events)/wall), results.Figure(p.At.Seconds()/wall))
}

// plainMeter prints progress lines at growing intervals, for output that is not a terminal.
type plainMeter struct {
	mu    sync.Mutex
	w     io.Writer
	every time.Duration // delay of the first line; 0 prints none
}

func (m *plainMeter) Write(b []byte) (int, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.w.Write(b)
}

func (m *plainMeter) Start(name string) (func(sim.Progress), func()) {
	s := progressClock{time.Now()}
	gap, next := m.every, s.began.Add(m.every)
	return func(p sim.Progress) {
		if now := time.Now(); m.every > 0 && now.After(next) {
			gap = nextGap(gap)
			next = now.Add(gap)
			fmt.Fprintf(m, "  %s: %s\n", name, s.text(p))
		}
	}, func() {}
}

func (m *plainMeter) Close() {}
