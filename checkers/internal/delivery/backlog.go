package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// backlog measures how far the replicas are behind over time. It counts the running honest replicas of the core, and the
// saved operations of honest authors that at least one of them has. It is derived from events alone, so it needs no
// sample in the plan.
type backlog struct {
	next      time.Duration // the time of the next point
	spreading []*trackedOp  // saved operations that a replica may lack; all others are on every replica
	rebooted  bool          // a host has booted since the last point, so it may lack any operation

	at               []time.Duration
	pending, overdue []float64 // missing operations per replica, before and after their deadlines
}

// backlogInterval returns the time until the next point. It grows with the time, so that a run of days has a few
// thousand points.
func backlogInterval(at time.Duration) time.Duration {
	return 100 * time.Millisecond * (1 + at/(40*time.Second))
}

// extendBacklog adds the points up to an event that has not been recorded yet.
func (d *Checker) extendBacklog(until time.Duration) {
	b := &d.backlog
	for b.next <= until {
		d.measureBacklog(b.next, false)
		b.next += backlogInterval(b.next)
	}
}

// measureBacklog adds one point.
func (d *Checker) measureBacklog(at time.Duration, final bool) {
	b := &d.backlog
	if b.rebooted {
		b.rebooted = false
		b.spreading = slices.DeleteFunc(slices.Clone(d.order), func(t *trackedOp) bool { return t.space == nil })
	}
	if len(b.spreading) == 0 {
		b.add(at, 0, 0)
		return
	}
	running, replicas := d.runningCore()
	missing, overdue := 0, 0
	b.spreading = slices.DeleteFunc(b.spreading, func(t *trackedOp) bool {
		hosts := running[t.space.Number]
		if t.holders.Covers(hosts) {
			return true
		}
		if has := hosts.CountShared(t.holders); has > 0 {
			missing += hosts.Count() - has
			overdue += d.countOverdue(t, hosts, at, final)
		}
		return false
	})
	b.add(at, perReplica(missing-overdue, replicas), perReplica(overdue, replicas))
}

// runningCore returns the running honest replicas in the core, by space, and their total number.
func (d *Checker) runningCore() (bySpace []container.Bitset, total int) {
	up := d.stragglers.up
	if d.History.Truth.HasLastingFaults() {
		up = nil
		for _, h := range d.stragglers.up.Members() {
			if d.History.Truth.InCore(sim.HostID(h)) {
				up.Add(h)
			}
		}
	}
	for _, replicas := range d.replicas {
		running := replicas.Intersection(up)
		bySpace = append(bySpace, running)
		total += running.Count()
	}
	return bySpace, total
}

// countOverdue counts the hosts that lack an operation after its deadline. An author outside the core has no deadline but
// the end of the run.
func (d *Checker) countOverdue(t *trackedOp, hosts container.Bitset, at time.Duration, final bool) (n int) {
	switch {
	case at <= t.saved+d.spread || at <= d.deadline(t, t.saved, t.op.Host): // no host has an earlier deadline
		return 0
	case !final && !d.History.Truth.InCore(t.op.Host):
		return 0
	}
	for _, h := range hosts.MembersNotIn(t.holders) {
		if at > d.deadline(t, t.saved, sim.HostID(h)) {
			n++
		}
	}
	return n
}

// perReplica returns a mean, rounded up to three decimals so that one missing operation never shows as zero.
func perReplica(operations, replicas int) float64 {
	if operations == 0 {
		return 0
	}
	return float64((1000*int64(operations)+int64(replicas)-1)/int64(replicas)) / 1000
}

// add appends a point. Of a run of equal points, only the first and the last stay.
func (b *backlog) add(at time.Duration, pending, overdue float64) {
	n := len(b.at)
	same := func(i int) bool { return b.pending[i] == pending && b.overdue[i] == overdue }
	isRepeat := n > 0 && b.at[n-1] == at
	isLevel := n > 1 && same(n-1) && same(n-2)
	if isRepeat || isLevel {
		n--
	}
	b.at, b.pending, b.overdue = append(b.at[:n], at), append(b.pending[:n], pending), append(b.overdue[:n], overdue)
}

// addBacklogSeries adds the last point, and both series to the verdict.
func (d *Checker) addBacklogSeries(end time.Duration) {
	d.extendBacklog(end)
	d.measureBacklog(end, true)
	b := &d.backlog
	d.Series = append(d.Series,
		sim.Series{Name: "operations in transit per replica", At: b.at, Y: b.pending},
		sim.Series{Name: "operations overdue per replica", At: b.at, Y: b.overdue})
}
