package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

const (
	tailLength  = 10 * time.Minute
	shortestGap = 30 * time.Second
	longestGap  = 8 * time.Minute // apart from dayGap
	dayGap      = 25 * time.Hour

	// An idle host causes about six events a second, and up to twice as many while a fault makes it retry.
	maxIdleHosts      = 16
	maxDayHosts       = 5
	maxFaultyDayHosts = 4

	dayOneIn = 11 // of the runs that can afford it, which makes about one in 200 of all

	dayOneInVersion5 = 2 // fewer of its runs are small enough
)

// supplyTime lets time pass in some runs: in gaps between their work, and in a tail after it.
func (x *draft) supplyTime(s *spec.Scenario) {
	if !affordsGaps(s) {
		return
	}
	const workBefore, workAfter = 4 * time.Second, 2 * time.Second
	at := x.Time("start of the gap", workBefore, s.Duration-workAfter)
	odds := dayOneIn
	if x.Version >= 5 {
		odds = dayOneInVersion5
	}
	switch {
	case x.affordsDay(s, at) && x.OneIn("day", odds):
		x.supplyGap(s, spec.Gap{At: at, Length: dayGap})
	case x.OneIn("gap", 9):
		if x.OneIn("earlier gap", 3) {
			earlier := x.Time("start of the gap", workBefore-time.Second, at-time.Second)
			s.Gaps = []spec.Gap{{At: earlier, Length: x.gapLength()}}
		}
		x.supplyGap(s, spec.Gap{At: at, Length: x.gapLength()})
	}
	x.supplyTail(s)
}

// affordsGaps reports whether a run is cheap enough to idle for minutes.
func affordsGaps(s *spec.Scenario) bool {
	return s.Nodes <= maxIdleHosts && !slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Build != "" })
}

// affordsDay reports whether a run is idle enough at some time to wait for a day within a sweep's limit of events.
func (x *draft) affordsDay(s *spec.Scenario, at time.Duration) bool {
	staysBusy := x.strategy != nil || x.Has(needs.Timekeepers) || slices.ContainsFunc(s.Work, mayStayInCall)
	mayBeOpen := func(f spec.Fault) bool {
		when := periodOf(f.Spec)
		return when.Begin <= at && at < when.End
	}
	switch {
	case staysBusy || len(s.Spaces) > 1:
		return false
	case slices.ContainsFunc(s.Faults, mayBeOpen):
		return s.Nodes <= maxFaultyDayHosts && len(s.Placements) == 0
	}
	return s.Nodes <= maxDayHosts
}

// mayStayInCall reports whether a workload's users join calls, in which their nodes write an operation every minute.
func mayStayInCall(work spec.Work) bool {
	switch w := work.Spec.(type) {
	case *workload.Apps:
		return slices.Contains(w.Apps, "messenger")
	case *workload.Collisions:
		return slices.Contains(w.Apps, "messenger")
	}
	return work.Kind() == (&workload.Calls{}).Kind()
}

// gapLength returns a length from shortestGap to longestGap. Each doubling is equally likely.
func (x *draft) gapLength() time.Duration {
	least := shortestGap << x.Int("scale of the gap", 0, 3)
	return x.Time("length of the gap", least, 2*least)
}

// supplyGap adds a run's last gap. Some hosts may then restart from what the wait has left on their disks.
func (x *draft) supplyGap(s *spec.Scenario, last spec.Gap) {
	s.Gaps = append(s.Gaps, last)
	if x.OneIn("restart after the gap", 2) {
		groups := append(x.changingGroups(), needs.Owners, needs.People)
		x.restart(s, needs.Pick(x, "restarted group", groups...), last.At, 1)
	}
	x.fitTimers(s, last.Length)
}

// supplyTail gives some runs a tail, most often those with applications, which have the leases and retention periods. Their
// users then also delete what they have worked on, so that the node has something to clean up.
func (x *draft) supplyTail(s *spec.Scenario) {
	i := slices.IndexFunc(s.Work, func(w spec.Work) bool { return w.Kind() == (&workload.Apps{}).Kind() })
	switch {
	case i >= 0 && x.OneIn("tail", 6):
		s.Work[i].Spec.(*workload.Apps).Deletes = x.Percent("deletes", 10, 30)
	case i < 0 && x.OneIn("tail", 20):
	default:
		return
	}
	s.Tail = tailLength
	if len(s.Gaps) == 0 {
		x.fitTimers(s, s.Tail)
	}
}

// fitTimers often lets the timers that last a week, the rollback window and a manifest's lifetime, expire during a wait.
func (x *draft) fitTimers(s *spec.Scenario, wait time.Duration) {
	hasDefaultWindow := len(x.changingGroups()) > 0 && s.Node.RollbackWindow == 0
	if hasDefaultWindow && !x.OneIn("default rollback window", 4) {
		s.Node.RollbackWindow = x.Time("rollback window", wait/4, wait)
	}
	hasDefaultExpiry := s.Rollout != nil && s.Rollout.Expiry == 0
	if hasDefaultExpiry && !x.OneIn("default expiry", 4) {
		s.Rollout.Expiry = x.Time("expiry", wait/4, wait)
	}
}

// ShortenGaps cuts a generated gap of a day to minutes, for a run that has got other hosts, builds or faults than were generated.
func ShortenGaps(s *spec.Scenario) {
	for i := range s.Gaps {
		s.Gaps[i].Length = min(s.Gaps[i].Length, longestGap)
	}
}
