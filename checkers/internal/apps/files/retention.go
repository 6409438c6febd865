package files

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// retention is that of a space without a trash. It counts from the deletion.
const retention = 5 * time.Minute

// deletionsOf returns the deletions of some content and of its container.
func (e *ending) deletionsOf(u *upload) (all []*model.Operation) {
	for _, element := range u.elements {
		all = append(all, e.facts.Deletions[element]...)
	}
	return all
}

// restorationsOf returns the restorations of the element of some content that a deletion deletes, or of all if that is nil.
func (e *ending) restorationsOf(u *upload, deletion *model.Operation) (all []*model.Operation) {
	for _, element := range u.elements {
		if deletion == nil || slices.Contains(e.facts.Deletions[element], deletion) {
			all = append(all, e.facts.Restorations[element]...)
		}
	}
	return all
}

func follows(later, earlier *model.Operation) bool {
	return later.Index >= 0 && earlier.Index >= 0 && later.Space.PastOf(later).Has(earlier.Index)
}

// mayBeRestored reports whether some restoration of content does not precede a deletion.
func (e *ending) mayBeRestored(u *upload, deletion *model.Operation) bool {
	return slices.ContainsFunc(e.restorationsOf(u, nil), func(r *model.Operation) bool { return !follows(deletion, r) })
}

// certifiedAt returns the earliest time at which a host can have had a certificate that covers an operation, or Forever.
func certifiedAt(o *model.Operation) time.Duration {
	at := truth.Forever
	if !o.Stored() {
		return at
	}
	for _, c := range o.Space.Checkpoints {
		if !c.Cut.Has(o.Index) {
			continue
		}
		for _, certificate := range c.Certificates {
			if !certificate.Honest {
				return 0
			}
			at = min(at, certificate.At)
		}
	}
	return at
}

// retentionOf returns when the retention of deleted content has begun at the latest, and its length. The start is Forever if a
// deletion may still be in the trash.
func (e *ending) retentionOf(u *upload, deletion *model.Operation) (start, length time.Duration) {
	space, start := u.op.Space, max(deletion.At, u.At)
	switch {
	case !space.HasCheckpoints() && space.HasTrash(): // nothing leaves that
		return truth.Forever, 0
	case !space.HasCheckpoints():
		return start, retention
	}
	for _, p := range e.History.PlacementProposals { // a new beacon counts from when it gets the content
		if p.Op.Space == space {
			start = max(start, p.Op.At)
		}
	}
	chain := space.ChainIn(e.heldIn(space))
	if len(chain) < len(space.Checkpoints) { // a certificate is lost or in conflict
		return truth.Forever, 0
	}
	for _, d := range e.deletionsOf(u) { // a keeper may go by any of them
		c := chain.Covering(d)
		if c == nil {
			return truth.Forever, 0
		}
		start = max(start, lastCertified(c))
		if isInherited(d) {
			continue
		}
		i := slices.IndexFunc(chain, func(later *model.Checkpoint) bool { return endsRetention(space, later, c) })
		if i < 0 { // an idle space's trash still offers it
			return truth.Forever, 0
		}
		start = max(start, lastCertified(chain[i])-space.Retention())
	}
	return start, space.Retention()
}

func lastCertified(c *model.Checkpoint) (at time.Duration) {
	for _, certificate := range c.Certificates {
		at = max(at, certificate.At)
	}
	return at
}

// endsRetention reports whether a checkpoint's time ends the retention that began with another.
func endsRetention(space *model.Space, c, began *model.Checkpoint) bool {
	return int64(c.TimeMS) >= int64(began.TimeMS)+space.Retention().Milliseconds()
}

// isInherited reports whether a deletion precedes all upgrades of its space, so that it never came into the trash.
func isInherited(deletion *model.Operation) bool {
	upgrades := deletion.Space.Upgrades()
	return len(upgrades) > 0 && !slices.ContainsFunc(upgrades, func(o *model.Operation) bool { return !follows(o, deletion) })
}

// keptUntil returns the time before which no beacon of a space with checkpoints may drop some content.
func (e *ending) keptUntil(u *upload) time.Duration {
	causes := e.deletionsOf(u)
	if e.mayEndWithoutEffect(u.op) {
		causes = append(causes, u.op)
	}
	if slices.ContainsFunc(causes, e.History.SpaceByID[u.Space].MayBeBeforeUpgrade) { // the beacons had not promised to keep it
		return 0
	}
	until := truth.Forever
	for _, o := range causes {
		final := e.History.RetentionStart(o, certifiedAt(o))
		if final != truth.Forever {
			until = min(until, final+o.Space.Retention())
		}
	}
	return until
}

// isGone reports whether content may be deleted or invalidated between two times. In a space with checkpoints it is not if
// all its deletions were undone well before, and within the retention.
func (e *ending) isGone(u *upload, from, to time.Duration) bool {
	if !e.mayBeGone(u, from, to) {
		return e.mayGoWithWhole(u, to)
	}
	keepers, _ := e.keepersOf(u)
	mayDrop := func(h holder) bool { return e.end.View.Up(h.Host) && !e.keeps(h.Host) } // for room, or because it is cut off
	switch {
	case !e.History.SpaceByID[u.Space].HasCheckpoints() || u.durableAt == 0 || e.mayLackEffect(u.op, from, to):
		return true
	case e.History.HasByzantine || e.History.Truth.HasClockFaults() || e.end.Cut != "" || u.op.MayBeErasedEarly():
		return true
	case container.CountFunc(keepers, e.keeps) < len(keepers) || slices.ContainsFunc(u.holders, mayDrop):
		return true
	}
	span := e.History.Truth.Liveness() + e.transferTime(u.size)
	return slices.ContainsFunc(e.deletionsOf(u), func(d *model.Operation) bool {
		undone := e.undoneAt(u, d)
		return d.At <= to && (undone == truth.Forever || e.quietFrom(undone, span)+span > min(from, e.keptUntil(u)))
	})
}

// undoneAt returns from when on a deletion is restored or invalidated for good, or Forever.
func (e *ending) undoneAt(u *upload, d *model.Operation) time.Duration {
	for _, r := range e.restorationsOf(u, d) {
		told := u.op.Sealed == nil || e.staysToTell(u, r) && e.History.Truth.InCore(r.Host)
		if follows(r, d) && r.Admitted && !e.mayEndWithoutEffect(r) && !e.isLost(r) && told {
			return r.At
		}
	}
	space := d.Space
	if e.isLost(d) || !space.AuthorizeSet(e.heldIn(space)).VoidOrBeyondPolicy(d) {
		return truth.Forever
	}
	at := certifiedAt(d)
	for _, r := range space.RightsOps {
		at = max(at, r.Op.At)
	}
	return at
}

// mayLackEffect reports whether some host may treat an operation as invalidated between two times. None may once a
// certificate that makes it valid has had the time to spread.
func (e *ending) mayLackEffect(o *model.Operation, from, to time.Duration) bool {
	if e.History.HasEffect(o, model.AnyHost, to) == model.Yes {
		return false
	}
	final, span := o.InEffectSince(), e.History.Truth.Liveness()
	return final == truth.Forever || e.quietFrom(final, span) > from-span
}

func (e *ending) mayEndWithoutEffect(o *model.Operation) bool {
	return e.mayLackEffect(o, e.end.At, e.end.At)
}

// mayBeGone reports whether some host may see content deleted, or its operation invalidated, between two times.
func (e *ending) mayBeGone(u *upload, from, to time.Duration) bool {
	isSigned := func(d *model.Operation) bool { return !d.Honest || d.At <= to }
	return e.mayLackEffect(u.op, from, to) || slices.ContainsFunc(e.deletionsOf(u), isSigned)
}
