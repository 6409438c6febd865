package files

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The contract of repairs.
const (
	pollInterval = time.Minute // without beacons, a holder may take this long to notice another's loss
)

// mayLack returns the test of whether a host may have lost its copy of durable content, which no repair had to replace by a time.
func (e *ending) mayLack(u *upload, at time.Duration) func(sim.HostID) bool {
	whole := e.lastRepair(u, at)
	return func(h sim.HostID) bool {
		repaired := whole > u.At && e.keeps(h) && e.History.Truth.Works(h, truth.DiskContents, whole, truth.Forever)
		return e.History.MayHaveLostDisk(h, u.At) && !repaired
	}
}

// lastRepair returns the last time, up to a limit, by which all lost copies of durable content had to be replaced, or else
// that of its request. A repair is due in each period without faults that is long enough, if a copy must have survived since
// the previous one.
func (e *ending) lastRepair(u *upload, limit time.Duration) time.Duration {
	keepers, w := e.keepersOf(u)
	if !e.promisesRepair(u, keepers) {
		return u.At
	}
	if !slices.Contains(keepers, u.Host) {
		keepers = append(keepers, u.Host)
	}
	whole := u.At
	for _, calm := range e.healings() {
		span := e.repairTime(u, whole, calm)
		if calm < max(whole, u.durableAt) || calm+span > limit || e.quietFrom(calm, span) > calm {
			continue
		}
		failed := func(h sim.HostID) bool {
			return !e.keeps(h) || !e.History.Truth.Works(h, truth.DiskContents, whole, calm)
		}
		if container.CountFunc(keepers, failed) > w {
			break
		}
		whole = calm + span
	}
	return whole
}

// promisesRepair reports whether the hosts that may keep some content must replace each other's copies.
func (e *ending) promisesRepair(u *upload, keepers []sim.HostID) bool {
	t := e.History.Truth
	isOld := func(h sim.HostID) bool { return !truth.AlwaysSpeaks(t.Host(h), feature.FileRepair.Release()) }
	switch {
	case e.end.Cut != "" || e.isLost(u.op):
		return false
	case e.mayBeGone(u, e.end.At, e.end.At): // deleted content is not repaired
		return false
	case isOld(u.Host) || slices.ContainsFunc(keepers, isOld):
		return false
	case len(e.History.LaterPlacements(u.op.Space)) > 0:
		return false
	case e.onBeacons(u): // the author has a link to only one of them
		return container.CountFunc(keepers, e.keeps) == len(keepers)
	}
	return e.hasKeepers(u.Request)
}

func (e *ending) onBeacons(u *upload) bool { return e.History.Truth.Spaces[u.op.Space.Number].Acks > 0 }

// quietFrom returns the first time, from a given one on, after which no fault delays repairs for a span.
func (e *ending) quietFrom(at, span time.Duration) time.Duration {
	for _, w := range e.History.Truth.Disruptions() {
		if w.Begin <= at+span && w.End > at {
			return e.quietFrom(w.End, span)
		}
	}
	return at
}

// healings returns the times at which faults end, ascending.
func (e *ending) healings() (all []time.Duration) {
	for _, w := range e.History.Truth.Disruptions() {
		all = append(all, w.End)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// repairTime returns how long a repair may take from the end of the faults between two times. Retries slow down to a quarter
// of the time for which they have failed.
func (e *ending) repairTime(u *upload, whole, calm time.Duration) time.Duration {
	began := calm
	for _, w := range e.History.Truth.Disruptions() {
		if w.End > whole {
			began = min(began, max(w.Begin, whole))
		}
	}
	span := e.History.Truth.Liveness() + e.transferTime(e.total) + (calm-began)/4
	if !e.onBeacons(u) {
		span += pollInterval
	}
	return span
}
