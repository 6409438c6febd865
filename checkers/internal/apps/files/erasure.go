package files

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// mayGoWithChannel reports whether an attachment may have been erased by a time, because its message's channel or room was deleted.
func (e *ending) mayGoWithChannel(u *upload, by time.Duration) bool {
	message := e.History.Ops[apps.CreatorOf(u.elements[len(u.elements)-1][:])]
	if u.Kind != "add_attachment" || message == nil || !e.History.SpaceByID[u.Space].HasCheckpoints() {
		return false
	}
	mayHaveErased := func(d *model.Operation) bool {
		return !d.Honest || u.op.MayBeErasedEarly() || e.History.Truth.HasClockFaults() || d.At+e.History.SpaceByID[u.Space].Retention() <= by
	}
	if message.Private() && slices.ContainsFunc(e.facts.Deletions[message.Sealed.Epoch.Scope], mayHaveErased) {
		return true
	}
	return slices.ContainsFunc(message.Changes(), func(c model.Change) bool {
		return c.Name == "in_channel" && slices.ContainsFunc(e.facts.Deletions[c.To], mayHaveErased)
	})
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
