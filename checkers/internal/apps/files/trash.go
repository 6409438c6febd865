package files

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file checks that the trash can give back what it shows. A shortage of room excuses nothing: a node must refuse new
// content instead. It looks at the disks at the end, so a copy that was dropped and has since been repaired goes unnoticed.

// checkRetained checks that content which may be deleted is still where it was, while it can be restored.
func (e *ending) checkRetained(u *upload) {
	space := e.History.SpaceByID[u.Space]
	if !space.HasTrash() {
		return
	}
	isOffered := e.isOffered(u)
	if isOffered {
		e.checkRetainedByAuthor(u)
	}
	if space.HasCheckpoints() && u.durableAt > 0 && (isOffered || e.keptUntil(u) > e.end.At) {
		e.checkRetainedByBeacons(u)
	}
	e.checkRestored(u)
}

// isOffered reports whether content is live or in the trash on every host that has its operation.
func (e *ending) isOffered(u *upload) bool {
	space, deletions := e.History.SpaceByID[u.Space], e.deletionsOf(u)
	hasExpired := func(o *model.Operation) bool {
		return o.Stored() && slices.ContainsFunc(space.Checkpoints, func(began *model.Checkpoint) bool {
			ends := func(c *model.Checkpoint) bool { return endsRetention(space, c, began) }
			return began.Cut.Has(o.Index) && slices.ContainsFunc(space.Checkpoints, ends)
		})
	}
	switch {
	case e.mayEndWithoutEffect(u.op), u.op.MayBeErasedEarly():
		return false
	case slices.ContainsFunc(deletions, space.MayBeBeforeUpgrade):
		return false
	}
	return !slices.ContainsFunc(slices.Concat(deletions, u.op.Schedules()), hasExpired)
}

// holdsOwnContent reports whether the host of an upload has had a store and an intact disk ever since.
func (e *ending) holdsOwnContent(u *upload) bool {
	t := e.History.Truth
	isIntact := t.Works(u.Host, truth.IntactRecords, 0, e.end.At) && !e.History.MayHaveLostDisk(u.Host, u.At)
	return isIntact && e.hasStore(u.Host) && t.ServesNow(u.Host, e.end.View)
}

func (e *ending) checkRetainedByAuthor(u *upload) {
	if !e.holdsOwnContent(u) {
		return
	}
	e.retained.Check()
	if e.stored[copyOf{u.op.ID, u.Host}] < u.size {
		e.retained.Fail(report.At(e.end.At, u.Host).Ops(u.op.ID).Known(e.defectOfRetention(u, u.Host)),
			"host %d has dropped the deleted content of its request %d (%s), which can still be restored", u.Host, u.ID, u.Kind)
	}
}

func (e *ending) checkRetainedByBeacons(u *upload) {
	p, t := e.retained, e.History.Truth
	if u.op.MayBeErasedEarly() { // that takes it out of the trash; file-counts-against-the-allowance.yaml needs this
		p.Skip("its author had it erased")
		return
	}
	mayHaveExpired := t.HasClockFaults() && !e.isOffered(u) // what the checkpoints' times still offer must stay, whatever the clocks show
	keepers, w := e.keepersOf(u)
	copies := container.CountFunc(keepers, func(h sim.HostID) bool {
		return e.stored[copyOf{u.op.ID, h}] >= u.size || !t.Host(h).Honest || e.History.MayHaveLostDisk(h, u.At)
	})
	if copies < w {
		v := report.At(e.end.At, u.Host).Ops(u.op.ID).Want("%d", w).Got("%d", copies).Known(e.defectOfEviction(u, keepers...))
		p.FailUnless(e.excuses.expiredEarly.If(mayHaveExpired), v,
			"too few beacons have the deleted content of request %d (%s) of host %d, which can still be restored", u.ID, u.Kind, u.Host)
	} else {
		p.Check()
	}
	e.checkRetainedByEachBeacon(u, keepers, e.excuses.expiredEarly.If(mayHaveExpired))
}

// checkRetainedByEachBeacon checks that content in the trash has reached the beacons that are new, or that lost it.
func (e *ending) checkRetainedByEachBeacon(u *upload, keepers []sim.HostID, excuse *report.Excuse) {
	has := func(h sim.HostID) bool { return e.stored[copyOf{u.op.ID, h}] >= u.size }
	hasSource := slices.ContainsFunc(keepers, func(h sim.HostID) bool { return has(h) && e.keeps(h) })
	isDue := e.end.Cut == "" && e.History.Truth.Calm+e.History.Truth.Liveness()+e.transferTime(u.size) <= e.end.At+e.transferTime(0)
	if !hasSource || !isDue || e.mayEndWithoutEffect(u.op) {
		return
	}
	for _, h := range keepers {
		isPlaced := slices.ContainsFunc(e.History.PlacementsInForce(h, u.Space), func(x *model.PlacementProposal) bool { return slices.Contains(x.Beacons, h) })
		if isPlaced && e.keeps(h) && !has(h) {
			e.retained.FailUnless(excuse, report.At(e.end.At, h).Ops(u.op.ID).Known(e.defectOfRetention(u, keepers...)),
				"beacon %d lacks the deleted content of request %d (%s) of host %d, which can still be restored", h, u.ID, u.Kind, u.Host)
		}
	}
}

// checkRestored checks that content outlives the erasure of its key, if its author has restored it in time on the host that has it.
// That host must then have published it again.
func (e *ending) checkRestored(u *upload) {
	restoration := e.timelyRestoration(u)
	if restoration == nil || !e.hasErasedKey(u) {
		return
	}
	copies := slices.DeleteFunc(slices.Clone(u.op.Space.Ops), func(o *model.Operation) bool { return !o.Republishes(u.op) })
	mayBeGoneAgain := func(o *model.Operation) bool {
		return len(e.facts.Deletions[model.ElementOf(o, 0)]) > 0 || o.Schedules() != nil
	}
	switch {
	case slices.ContainsFunc(copies, func(o *model.Operation) bool { return e.stored[copyOf{o.ID, u.Host}] > 0 }):
		e.retained.Check()
	case e.mayBeUnwanted(u, restoration) || slices.ContainsFunc(copies, mayBeGoneAgain):
		e.retained.Skip("it was erased at its author's request, invalidated or deleted again")
	default:
		v := report.At(e.end.At, u.Host).Ops(u.op.ID, restoration.Op).Known(e.defectOfRewrite(u))
		e.retained.FailUnless(e.republicationExcuse(u, restoration), v,
			"host %d has lost the content of its request %d (%s), although it restored that in time, at %v", u.Host, u.ID, u.Kind, restoration.At)
	}
}

// timelyRestoration returns the request with which the host of some content has undone its only deletion within the retention, or nil.
func (e *ending) timelyRestoration(u *upload) *model.Request {
	deletions := slices.DeleteFunc(e.deletionsOf(u), func(o *model.Operation) bool { return o.Republishes(u.op) })
	if len(deletions) != 1 || !deletions[0].Honest || !e.History.SpaceByID[u.Space].HasCheckpoints() {
		return nil
	}
	deletion := deletions[0]
	for _, o := range e.restorationsOf(u, deletion) {
		r := e.History.RequestOf(o)
		switch {
		case r == nil || r.Host != u.Host || r.Identity != u.Identity:
		case !follows(o, deletion) || !follows(o, u.op) || e.mayEndWithoutEffect(o):
		case r.RepliedAt+time.Second <= deletion.At+o.Space.Retention():
			return r
		}
	}
	return nil
}

// hasErasedKey reports whether the host of some content has had the time to act on the erasure of its key.
func (e *ending) hasErasedKey(u *upload) bool {
	return slices.ContainsFunc(e.History.TakeSnapshot(e.end.At, e.end.View, true).Replicas, func(k model.Replica) bool {
		if k.Host != u.Host || k.Set == nil || len(u.op.Payloads) == 0 {
			return false
		}
		by := k.Set.Erasures().Erased[model.ElementOf(u.op, len(u.op.Payloads)-1)]
		return by != nil && e.isSureToPurge(k.Host, by)
	})
}

// mayBeUnwanted reports whether restored content may have gone for another reason than the deletion that was undone.
func (e *ending) mayBeUnwanted(u *upload, restoration *model.Request) bool {
	isOutrun := func(schedule *model.Operation) bool { return !follows(schedule, e.History.Ops[restoration.Op]) }
	if u.op.MayBeErasedEarly() || !slices.ContainsFunc(u.op.Schedules(), isOutrun) {
		return true
	}
	return e.mayEndWithoutEffect(u.op) || e.mayGoWithWhole(u, truth.Forever)
}

// republicationExcuse returns why the host of a restoration may have been unable to publish content again, or nil. A restart is no
// reason, since the restoration and the content are on its disk.
func (e *ending) republicationExcuse(u *upload, restoration *model.Request) *report.Excuse {
	t, space := e.History.Truth, u.op.Space
	lacksData := !e.holdsOwnContent(u)
	lacksRoom := !t.Works(u.Host, truth.DiskSpace, restoration.At, e.end.At)
	lacksRight := e.mayLoseAccess(u.Request, u, e.end.At) || space.HasQuota(u.Identity)
	mayHaveNewcomers := slices.ContainsFunc(space.RightsOps, func(r *model.RightsOp) bool { return !follows(u.op, r.Op) })
	wouldShowHistory := space.RightsOps[0].Secrecy == model.JoinedHistory && mayHaveNewcomers
	return cmp.Or(
		e.excuses.cannotRepublish.If(lacksData || lacksRoom || lacksRight || wouldShowHistory),
		e.excuses.expiredEarly.If(t.HasClockFaults()),
	)
}
