package durability

import (
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// retire ends the checks of a host that goes on running. Its commits in flight will still complete. See truth.Retirement.
func (d *Checker) retire(h sim.HostID) {
	k := &d.hosts[h]
	*k = hostState{content: k.content, budget: budgetState{pending: k.budget.pending}}
	d.retired.Add(int(h))
}

// ObserveRetired records what a retired host stores, promises and loses. Its peers count its copies of content, and a later
// release on its disk must keep its promises.
func (d *Checker) ObserveRetired(e *sim.Event) {
	if e = d.frames.Whole(e); e == nil {
		return
	}
	d.History.ObserveRetired(e)
	switch e.Kind {
	case sim.OnPacket:
		d.noteRequests(e)
	case sim.OnCommit:
		d.budgetCommit(e, e.Effect.(*step.Commit), nil)
		d.onContentCommit(e, e.Effect.(*step.Commit))
	case sim.OnCommitted:
		d.budgetCommitted(e, e.Input.(*step.Committed))
		d.onContentCommitted(e, e.Input.(*step.Committed))
	case sim.OnNote:
		d.onRetiredNote(e.Host, e.Effect.(*step.Note))
	case sim.OnCrash:
		d.hosts[e.Host] = hostState{}
	case sim.OnBoot:
		d.forgetLostCopies(e)
		d.onEstimate(e, e.Input.(*step.Boot).Storage)
	}
}

func (d *Checker) onRetiredNote(h sim.HostID, n *step.Note) {
	switch p := d.tracked[n.Op]; {
	case p == nil:
	case n.Kind == step.NoteEvicted:
		p.safe.Remove(int(h))
	case n.Kind == step.NoteDurable && p.op.Host == h:
		p.durableUnseen = true
	case n.Kind == step.NoteSaved:
		d.quotas[h].ownTotal += int64(len(p.op.Bytes))
	}
}
