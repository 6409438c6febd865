package files

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// mayGoWithWhole reports whether an attachment may have been erased by a time, although the message that its request named is
// not deleted: with that message's channel or room, or with a message to which it was moved.
func (e *ending) mayGoWithWhole(u *upload, by time.Duration) bool {
	if u.Kind != "add_attachment" || !e.History.SpaceByID[u.Space].HasCheckpoints() {
		return false
	}
	mayHaveErased := func(d *model.Operation) bool {
		return !d.Honest || u.op.MayBeErasedEarly() || e.History.Truth.HasClockFaults() || d.At+e.History.SpaceByID[u.Space].Retention() <= by
	}
	var wholes []apps.ID
	for _, message := range e.facts.PossibleWholes(u.elements[0], "attached_to") {
		if !slices.Contains(u.elements, message) {
			wholes = append(wholes, message)
		}
		if creator := e.History.Ops[apps.CreatorOf(message[:])]; creator != nil && creator.Private() {
			wholes = append(wholes, creator.Sealed.Epoch.Scope)
		}
		wholes = append(wholes, e.facts.PossibleWholes(message, "in_channel")...)
	}
	return slices.ContainsFunc(wholes, func(whole apps.ID) bool { return slices.ContainsFunc(e.facts.Deletions[whole], mayHaveErased) })
}

// checkErased checks that content has left the disk of each replica that has erased its key.
func (e *ending) checkErased(u *upload) {
	if len(u.op.Payloads) == 0 {
		return
	}
	p, key := e.released, model.ElementOf(u.op, len(u.op.Payloads)-1)
	for _, k := range e.History.TakeSnapshot(e.end.At, e.end.View, true).Replicas {
		if k.Set == nil || k.Set.Erasures().Erased[key] == nil {
			continue
		}
		left := e.stored[copyOf{u.op.ID, k.Host}] + e.cached[copyOf{u.op.ID, k.Host}]
		if !e.isSureToPurge(k.Host, k.Set.Erasures().Erased[key]) {
			p.Skip("not due by the end")
			continue
		}
		p.Check()
		if left > 0 {
			p.Fail(report.At(e.end.At, k.Host).Ops(u.op.ID).Want("0 bytes").Got("%d", left),
				"host %d still has the content of request %d (%s) of host %d, whose key it has erased", k.Host, u.ID, u.Kind, u.Host)
		}
	}
}

func (e *ending) isSureToPurge(h sim.HostID, by *model.Checkpoint) bool {
	span := e.History.Truth.Liveness()
	return e.end.Cut == "" && e.History.Truth.InCore(h) && by.Certificates[0].Honest && e.History.Truth.CoreClock().Uninterrupted(by.Certificates[0].At, span) <= e.end.At
}
