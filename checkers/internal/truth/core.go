package truth

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// The core is the hosts on which no fault lasts and that are not retired, so in most runs all of them.
// Once the other faults have ended, it must
// converge and serve without any other host. Truth.Due is a deadline for the core alone. All other queries, such as
// Truth.Disturbed, see a lasting fault as open until the end.

// Reasons for which a lasting fault leaves a case of a liveness property undecided.
const (
	SkipOutsideCore  = "host outside the core"
	SkipNotInCore    = "operation from outside the core"
	SkipNoCoreQuorum = "no quorum in the core"
)

// InCore reports whether a host is in the core.
func (t Index) InCore(h sim.HostID) bool { return !t.FaultLastsOn(h) && !t.IsRetired(h) }

// FaultLastsOn reports whether a fault on a host never ends. That includes being CutOffByDistance in any of its spaces.
func (t Index) FaultLastsOn(h sim.HostID) bool { return t.faultIndex().outside.Has(int(h)) }

// HasLastingFaults reports whether some host may be outside the core.
func (t Index) HasLastingFaults() bool {
	return len(t.faultIndex().outside)+len(t.retirements.periods) > 0
}

// HealedAt returns when a fault stops being an excuse for the core.
func (t Index) HealedAt(w sim.Window) time.Duration {
	if w.Lasts() {
		return t.Calm
	}
	return w.End
}

// LastFaultChange returns when the last fault ends or, if it lasts, begins. It reports false for a run without faults.
func (t Index) LastFaultChange() (last time.Duration, ok bool) {
	for _, w := range t.Faults {
		if w.Lasts() {
			last = max(last, w.Begin)
		} else {
			last = max(last, w.End)
		}
	}
	return last, len(t.Faults) > 0
}

// CoreDisturbed reports whether a fault is an excuse for the core at some time in [from, to].
func (t Index) CoreDisturbed(from, to time.Duration) bool {
	_, open := t.faultIndex().unhealed.firstOverlap(from, to)
	return open
}

// Serves reports whether others can count on a host once the faults have ended: it is honest and in the core.
func (t Index) Serves(h sim.HostID) bool { return t.Host(h).Honest && t.InCore(h) }

// ServesNow reports whether a host Serves and is up.
func (t Index) ServesNow(h sim.HostID, v sim.View) bool { return t.Serves(h) && v.Up(h) }

// Disruptions returns the time of each fault. One that lasts takes its hosts out of the core when it begins, and takes no time.
func (t Index) Disruptions() (all []Pause) {
	for _, w := range t.Faults {
		if w.Lasts() {
			w.End = w.Begin
		}
		all = append(all, Pause{w.Begin, w.End})
	}
	return all
}
