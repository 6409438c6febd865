package byzantine

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Backdater is honest until it is revoked. It then signs operations whose only parent is the genesis: a write, a grant
// of its former role to itself, and a revoke of the most recent writers, which would void everything they ever wrote.
// If an admin removed it, the revoke names that admin too, creating a mutual revocation (SEC-1; I19, I20).
type Backdater struct{}

func (*Backdater) Kind() string { return "backdater" }

func (*Backdater) Lies() []string {
	return []string{"back-dated write", "back-dated grant", "back-dated revoke"}
}

func (*Backdater) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return backdater{} })
}

type backdater struct{ honest }

// maxVictims is the number of members that a back-dated revoke names.
const maxVictims = 6

func (backdater) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	n, ok := e.(*step.Note)
	if !ok || n.Kind != step.NoteApplied {
		return false
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		if e, ok := log.Get(n.Op); ok && e.Op.Kind == op.RightsRevoke {
			retaliate(l, log, e, out)
		}
	}
	return false
}

// retaliate responds to a revoke that names this node, unless that revoke is itself back-dated: two Backdaters would
// otherwise retaliate forever.
func retaliate(l *wrapper, log *journal.Log, revoke *journal.Entry, out *step.Effects) {
	template := newUnsignedOp(l, log, &chainTip{})
	template.addParents(log.Genesis)
	me := template.header.Identity
	if c, _ := op.ChangeOf(op.RightsRevoke, revoke.Op.Args); !slices.Contains(c.Who, me) || revoke.Op.Clock == template.header.Clock {
		return
	}
	targets := recentWriters(log)
	if k := *log.Author(revoke); founderRole(log, k) != op.Owner || targets == nil {
		targets = append(targets, k)
	}
	for i, d := range []op.Draft{template.draft, rights.Grant([]op.Key{me}, max(founderRole(log, me), op.Member)), rights.Revoke(targets)} {
		p := *template
		p.draft, p.header.Incarnation = d, 1<<40+uint64(revoke.Index)<<2+uint64(i)
		l.pushToAll(log.ID, (*Backdater).Lies(nil)[i], p.sign(l.node.Insides().Signer.Device()), out)
	}
}

// founderRole returns the role that the genesis gives to an identity.
func founderRole(log *journal.Log, k op.Key) op.Role {
	founders := log.Op(0).Founders
	if i := slices.IndexFunc(founders, func(m op.Membership) bool { return m.Identity == k }); i >= 0 {
		return founders[i].Role
	}
	return op.None
}

// recentWriters returns up to maxVictims founding members that wrote most recently.
func recentWriters(log *journal.Log) (targets []op.Key) {
	for _, e := range slices.Backward(log.Entries) {
		if k := *log.Author(e); len(targets) < maxVictims && founderRole(log, k) == op.Member && !slices.Contains(targets, k) {
			targets = append(targets, k)
		}
	}
	return targets
}
