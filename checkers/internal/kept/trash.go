package kept

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// mayHaveOutlastedTrash reports whether a correct node may have lost a token to the end of a retention.
func (a *audit) mayHaveOutlastedTrash(t *prose.Token, fate *prose.Fate) bool {
	hasExpired := func(r prose.Removal) bool { return a.mayHaveLeftTrash(r.Write) && !a.holdsInTrash(t, r) }
	isTooLate := func(x prose.UndoneRemoval) bool { return a.mayHaveComeTooLate(x) && !a.mustBeRewritten(t, fate, x) }
	return slices.ContainsFunc(fate.Swept, hasExpired) || slices.ContainsFunc(fate.Undone, isTooLate)
}

// mayHaveLeftTrash reports whether the retention that follows a write may have ended. It runs by the beacons' clocks.
func (a *audit) mayHaveLeftTrash(w *prose.Write) bool {
	switch {
	case !a.space.HasCheckpoints():
		return false
	case !a.history.Truth.HasClockFaults():
		return w.At+a.space.Retention() <= a.end.At
	}
	return a.space.MayLeaveTrash(w.At, a.end.At) || !a.space.KeepsTime(a.end.At)
}

// holdsInTrash reports whether a token has reached a deleted channel or document so late that this must still be in the trash.
func (a *audit) holdsInTrash(t *prose.Token, r prose.Removal) bool {
	o, outermost := a.history.Ops[t.Op], t.Places[len(t.Places)-1]
	isContainer := outermost.Element == r.Element && (outermost.Kind.Name == "channel" || outermost.Kind.Name == "document")
	if !isContainer || o == nil || len(o.Holes) == 0 || o.Private() || a.hasSecretHistory() || a.history.Truth.HasClockFaults() {
		return false
	}
	since := o.InEffectSince()
	return since != truth.Forever && !a.space.MayLeaveTrash(since, a.end.At) && !a.hasByzantine
}

func (a *audit) hasSecretHistory() bool { return a.space.RightsOps[0].Secrecy == model.JoinedHistory }

// mayHaveComeTooLate reports whether the beacons may have erased what was removed before the restorer's node could tell them to keep
// it. It does so at once, so only a fault of its own, of the beacons or between them is a reason.
func (a *audit) mayHaveComeTooLate(x prose.UndoneRemoval) bool {
	const (
		atOnce      = 2 * time.Second
		amongFaults = 15 * time.Second // for a sweep, and for a way round neighbours that have failed
	)
	ground, r, ends := a.history.Truth, x.Restoration, x.Removal.At+a.space.Retention()
	switch {
	case !a.mayHaveLeftTrash(x.Removal):
		return false
	case ends < r.DurableAt+atOnce || ground.HasClockFaults():
		return true
	case !ground.Disturbed(r.At, r.DurableAt+atOnce):
		return false
	}
	isBystander := func(h sim.HostID) bool { return h != r.Host && !ground.Host(h).Beacon }
	toldAt := ground.GroupClock(slices.DeleteFunc(ground.HostsOf(a.space.ID), isBystander)).Uninterrupted(r.DurableAt, amongFaults)
	return toldAt > ends || !a.staysAtWork(r, toldAt)
}

// staysAtWork reports whether the node of a write can sign more for its user until a time.
func (a *audit) staysAtWork(w *prose.Write, until time.Duration) bool {
	hasDisk := a.history.Truth.Works(w.Host, truth.DiskSpace|truth.DiskAnswers, w.At, until)
	return hasDisk && a.history.SessionAt(w.Host, w.At).Until >= until && a.ledger.MayAlwaysWrite(w.Identity)
}

// mustBeRewritten reports whether a token was restored in time on a node that had it, and that may write it again after an erasure.
func (a *audit) mustBeRewritten(t *prose.Token, fate *prose.Fate, x prose.UndoneRemoval) bool {
	ground, r := a.history.Truth, x.Restoration
	o, restoration := a.history.Ops[t.Op], a.history.Ops[r.Op]
	switch {
	case o == nil || restoration == nil || !o.Stored() || !restoration.Stored() || !a.space.PastOf(restoration).Has(o.Index):
		return false
	case r.RepliedAt+time.Second > x.Removal.At+a.space.Retention() || ground.HasClockFaults():
		return false
	case len(fate.Undone) > 1 || len(fate.Swept) > 0 || len(fate.Successors) > 0: // its node may not have shown it at the erasure
		return false
	case !a.staysAtWork(r, a.end.At) || !ground.InCore(r.Host) || a.space.HasQuota(r.Identity) || a.hasByzantine:
		return false
	}
	return a.mayChange(r, t, o)
}

// mayChange reports whether the rules are sure to let the user of a write repeat a token, and that shows it to nobody new.
func (a *audit) mayChange(w *prose.Write, t *prose.Token, o *model.Operation) bool {
	switch {
	case t.Kind.Body:
		return !t.IsProposed()
	case len(t.Kind.Replaces) == 0 || t.Kind.OnePer != nil || o.Private() || o.IsDerived():
		return false
	}
	return t.Kind.AnyWriter || w.User == t.Places[0].Creator() && !a.hasSecretHistory()
}
