package fault

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Reschedule returns a copy of some windows in which each time of the run is replaced by move(time): the begin, the end, and
// the time of a backup.
func Reschedule(windows []sim.Window, move func(time.Duration) time.Duration) []sim.Window {
	windows = slices.Clone(windows)
	for i := range windows {
		w := &windows[i]
		w.Begin, w.End = move(w.Begin), move(w.End)
		w.Args = slices.Clone(w.Args)
		for k, a := range w.Args {
			at, err := time.ParseDuration(a.Value)
			if a.Name == "backup" && err == nil {
				w.Args[k] = durationArg(a.Name, move(at))
			}
		}
	}
	return windows
}
