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

// Backdater is honest until it is revoked, and then signs as if it had heard of nothing since the genesis: a write, a grant of its
// former role to itself, and a revoke of the members who wrote last, which would void all that they ever wrote. Where it was an admin who
// removed it, the revoke names her too, so that the two remove each other (SEC-1; I19, I20).
type Backdater struct{}

func (*Backdater) Kind() string { return "backdater" }

func (*Backdater) Lies() []string {
	return []string{"back-dated write", "back-dated grant", "back-dated revoke"}
}

func (*Backdater) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return backdater{} })
}

type backdater struct{ honest }

// victims is how many members a back-dated revoke names.
const victims = 6

func (backdater) effect(l *liar, e step.Effect, out *step.Effects) bool {
	n, ok := e.(*step.Note)
	if !ok || n.Kind != step.NoteApplied {
		return false
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		if e, ok := log.Get(n.Op); ok && e.Op.Kind == op.RightsRevoke {
			avenge(l, log, e, out)
		}
	}
	return false
}

// avenge answers a revoke that names the liar, unless that is an answer itself: two such liars would go on for ever.
func avenge(l *liar, log *journal.Log, revoke *journal.Entry, out *step.Effects) {
	blank := newPaper(l, log, &tip{})
	blank.name(log.Genesis)
	me := blank.header.Identity
	if c, _ := op.ChangeOf(op.RightsRevoke, revoke.Op.Args); !slices.Contains(c.Who, me) || revoke.Op.Clock == blank.header.Clock {
		return
	}
	whom := writers(log)
	if k := *log.Author(revoke); founded(log, k) != op.Owner || whom == nil {
		whom = append(whom, k)
	}
	for i, d := range []op.Draft{blank.draft, rights.Grant([]op.Key{me}, max(founded(log, me), op.Member)), rights.Revoke(whom)} {
		p := *blank
		p.draft, p.header.Incarnation = d, 1<<40+uint64(revoke.Index)<<2+uint64(i)
		l.spread(log.ID, (*Backdater).Lies(nil)[i], p.sign(l.node.Insides().Signer.Device()), out)
	}
}

// founded is the role that the genesis gives to an identity.
func founded(log *journal.Log, k op.Key) op.Role {
	founders := log.Op(0).Founders
	if i := slices.IndexFunc(founders, func(m op.Membership) bool { return m.Identity == k }); i >= 0 {
		return founders[i].Role
	}
	return op.None
}

// writers are the members who wrote last.
func writers(log *journal.Log) (whom []op.Key) {
	for _, e := range slices.Backward(log.Entries) {
		if k := *log.Author(e); len(whom) < victims && founded(log, k) == op.Member && !slices.Contains(whom, k) {
			whom = append(whom, k)
		}
	}
	return whom
}
