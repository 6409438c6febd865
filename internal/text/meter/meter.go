// Package meter shows the progress of runs and downloads: as bars on a terminal, and otherwise as occasional lines.
package meter

import (
	"fmt"
	"io"
	"sync"
	"time"
)

// FirstLine is how long a task usually stays silent when its output is not a terminal.
const FirstLine = 20 * time.Second

// nextGap lengthens the pause between progress lines, so that a log stays short. The cap keeps CI services from killing
// a silent job.
func nextGap(gap time.Duration) time.Duration { return min(4*gap, 5*time.Minute) }

// Meter shows the progress of tasks. Other output goes through it, so that text and progress bars do not overwrite each
// other.
type Meter interface {
	io.Writer
	// Start adds a task. Call update as it progresses, and done when it ends.
	Start(name string) (update func(Progress), done func())
	Close()
}

// Progress is the state of a task.
type Progress struct {
	Done, Total int64
	Text        func() string // called only when the state is shown
}

// Plain returns a meter that prints lines at growing intervals. The first comes after a delay; with 0 none does, and
// the meter only serializes writes.
func Plain(w io.Writer, first time.Duration) Meter { return &plain{w: w, first: first} }

type plain struct {
	mu    sync.Mutex
	w     io.Writer
	first time.Duration
}

func (m *plain) Write(b []byte) (int, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.w.Write(b)
}

func (m *plain) Start(name string) (func(Progress), func()) {
	gap := m.first
	next := time.Now().Add(gap)
	return func(p Progress) {
		now := time.Now()
		if m.first > 0 && now.After(next) {
			gap = nextGap(gap)
			next = now.Add(gap)
			fmt.Fprintf(m, "  %s: %s\n", name, p.Text())
		}
	}, func() {}
}

func (m *plain) Close() {}
