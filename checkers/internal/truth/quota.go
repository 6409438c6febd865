package truth

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// QuotaRule describes the full-disk faults that a host is under at a time. reclaim is how long deleted space stays in
// use, or 0. hidden reports whether some quota is missing from the host's storage estimates.
func (t Index) QuotaRule(h sim.HostID, at time.Duration) (reclaim time.Duration, hidden bool) {
	for w := range t.outages(h, h, DiskSpace) {
		if w.Begin > at || w.End < at {
			continue
		}
		reported := false
		for _, a := range w.Args {
			switch a.Name {
			case "reclaim":
				d, _ := time.ParseDuration(a.Value) // the fault has validated it
				reclaim = max(reclaim, d)
			case "reported":
				reported = true
			}
		}
		hidden = hidden || !reported
	}
	return reclaim, hidden
}
