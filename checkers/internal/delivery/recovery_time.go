package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// timeToConverge names the distribution of the time from the end of the last fault until a replica has every operation that
// was saved by then. It has one value for each replica.
const timeToConverge = "time to converge"

// recovery follows the replicas after the last fault.
type recovery struct {
	since time.Duration // the end of the last fault, or the beginning of one that lasts
	hosts []catchingUp  // by host; nil in a run without faults
}

// catchingUp is one host's progress with the operations that were saved before recovery.since.
type catchingUp struct {
	last    *trackedOp // the latest that it has applied since then; nil if it had all
	at      time.Duration
	lacking *trackedOp // one that it lacks at the end
}

// afterFaults returns the state of the recovery. The faults are not yet known when the checker is made.
func (d *Checker) afterFaults() *recovery {
	if d.recovery != nil {
		return d.recovery
	}
	since, hasFaults := d.History.Truth.LastFaultChange()
	r := &recovery{since: since}
	if hasFaults {
		r.hosts = make([]catchingUp, len(d.History.Truth.Hosts)+1)
	}
	d.recovery = r
	return r
}

// timeRecovery notes that a host applies an operation. One that the host has had before counts only if a fault took it away,
// and not after a later restart, such as for an update.
func (d *Checker) timeRecovery(e *sim.Event, t *trackedOp, saved time.Duration) {
	r := d.afterFaults()
	switch h := int(e.Host); {
	case r.hosts == nil || saved > r.since || e.Key.At < r.since:
	case t.holders.Has(h):
	case t.reached.Has(h) && d.bootedAt[e.Host] > r.since:
	default:
		r.hosts[h].last, r.hosts[h].at = t, e.Key.At
	}
}

// missRecovery notes that a host lacks an operation at the end, without an excuse.
func (d *Checker) missRecovery(h sim.HostID, t *trackedOp) {
	r := d.afterFaults()
	if r.hosts != nil && t.saved <= r.since && r.hosts[h].lacking == nil {
		r.hosts[h].lacking = t
	}
}

// addRecoveryTimes adds the distribution of the time to converge, if the run has outlasted its faults.
func (d *Checker) addRecoveryTimes(end sim.End) {
	r := d.afterFaults()
	if r.hosts == nil || end.At < r.since {
		return
	}
	var samples []delays.Sample
	replicas := 0
	for i, x := range r.hosts {
		if !slices.ContainsFunc(d.replicas, func(space container.Bitset) bool { return space.Has(i) }) {
			continue
		}
		replicas++
		work := delays.Work{Host: sim.HostID(i), Begin: r.since}
		switch {
		case !end.View.Up(work.Host):
			d.Miss(timeToConverge, work, delays.HostDown)
		case !d.History.Truth.InCore(work.Host):
			d.Miss(timeToConverge, work, delays.OutsideCore)
		case x.lacking != nil:
			work.Op = x.lacking.op.ID
			d.Miss(timeToConverge, work, delays.Open)
		case x.last != nil:
			work.Op = x.last.op.ID
			samples = append(samples, work.EndingAt(x.at))
		default:
			samples = append(samples, delays.Sample{Work: work})
		}
	}
	d.Metric("end of the last fault", r.since.Seconds(), "s")
	d.Percentiles(timeToConverge, samples, replicas)
}
