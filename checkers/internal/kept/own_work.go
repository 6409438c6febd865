package kept

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkOwnWork looks for the texts that a tab accepted before its last boot, and has not applied since. It asks each boot once.
func (c *Checker) checkOwnWork(at time.Duration, v sim.View) {
	if len(c.history.LeftOffDisk) == 0 {
		return
	}
	waiting := map[*model.Request]bool{}
	for _, r := range c.history.Requests {
		if c.awaitsAncestors(r, v) {
			waiting[r] = true
		}
	}
	if len(waiting) == 0 {
		return
	}
	for _, space := range c.history.Spaces {
		a := c.newAudit(space, sim.End{At: at, View: v})
		for _, t := range a.ledger.Tokens {
			if waiting[t.Request] {
				c.auditedLife[t.Host] = v.Life(t.Host)
				a.checkOwn(t)
			}
		}
	}
}

// awaitsAncestors reports whether a request wrote prose that its user, who is signed in again, would miss without an excerpt.
func (c *Checker) awaitsAncestors(r *model.Request, v sim.View) bool {
	h := r.Host
	switch {
	case r.FirstStatus != step.Accepted || c.proseFields[r.Kind] == nil:
		return false
	case !v.Up(h) || v.Life(h) == r.Life || v.Life(h) == c.auditedLife[h] || c.history.RefusedDiskIn(h, v.Life(h)):
		return false
	case !c.history.LeftOffDisk[h] || c.history.SignedIn(h) != r.Identity:
		return false
	}
	keptEssentials := truth.Speaks(c.history.Truth.Host(h), feature.Essentials.Release(), r.Life)
	return keptEssentials && c.history.KeepsEssentials(h) && !holds(v, h, r.Op)
}

// checkOwn asks a token's own host for it.
func (a *audit) checkOwn(t *prose.Token) {
	p, author := a.props.own, reader{t.Host, t.Identity}
	fate := a.ledger.FateOf(t, func(*prose.Write) bool { return false })
	switch {
	case fate.RemovedBy != nil || len(fate.Swept) > 0:
		p.Skip(skipRemoved)
		return
	case !t.Placed:
		p.Skip(skipUnplaced)
		return
	}
	queries := a.queriesFor(t)
	if a.isShown(author, queries, t, &fate) {
		a.count(p)
		return
	}
	if a.isCutOff(author, queries) {
		p.Skip(skipCutOff)
		return
	}
	excuse := a.excuseOwn(t)
	if excuse == nil {
		a.Checked++
	}
	p.FailUnless(excuse, report.At(a.end.At, t.Host).Ops(t.Op).Space(a.space.ID),
		"%s at host %d does not show %s, the %s of %s, which that host accepted at %v before it restarted",
		queries[0].Do, t.Host, quote(t.Text), t.Field, t.Write.Kind, t.RepliedAt)
}

// excuseOwn returns why a token's own host need not show it, or nil.
func (a *audit) excuseOwn(t *prose.Token) *report.Excuse {
	excuses := &a.props.excuses
	_, wasRefused := a.history.CommitRefusedAt[t.Host]
	room, inRoom := a.ledger.RoomOf(t)
	mayBeOut := func(p prose.Place) bool { return a.ledger.MayHaveLostRight(p.Creator()) }
	switch {
	case a.history.MayHaveLostDisk(t.Host, 0):
		return excuses.ownDisk
	case wasRefused:
		return excuses.refused
	case a.crowded[t.Host]:
		return excuses.crowded
	case a.ledger.MayHaveLostRight(t.Identity), slices.ContainsFunc(t.Places, mayBeOut), inRoom && room.HasRemovals():
		return excuses.rightLost
	case a.space.HasQuota(t.Identity) && a.wroteSinceRestart(t):
		return excuses.quota
	case a.isAtByzantineMercy(t):
		return excuses.byzantine
	}
	return nil
}

// wroteSinceRestart reports whether a token's host has accepted a write in a later boot. Its clock may be lower than the token's.
func (a *audit) wroteSinceRestart(t *prose.Token) bool {
	return slices.ContainsFunc(a.history.Requests, func(r *model.Request) bool {
		return r.Host == t.Host && r.Life > t.Life && r.FirstStatus == step.Accepted
	})
}
