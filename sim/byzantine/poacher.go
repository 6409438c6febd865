package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Poacher has a pass under a policy, and writes what that leaves out: other types, other fields, things outside its subtree, and the same
// under a kind that it may write or within a recall. It also delegates to a puppet without any terms, who tries the same (APP-SUB; I18, I20).
type Poacher struct{}

func (*Poacher) Kind() string { return "poacher" }

func (*Poacher) Lies() []string {
	return []string{"poaching", "unbounded delegation", "poaching by proxy"}
}

func (*Poacher) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return poacher{} })
}

type poacher struct{ honest }

func (poacher) after(l *liar, in step.Input, out *step.Effects) {
	if !l.round(in, 4*time.Second, 3, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		drafts := []op.Draft{note("Channel", "mine")}
		if d, ok := retitle(log, "owner", "me"); ok {
			drafts = append(drafts, d)
		}
		issuer := l.pen(log)
		loan := rights.Change(op.RightsDelegate, op.Change{Who: []op.Key{l.puppet(log).key()}, Role: op.Member})
		issuer.tell("unbounded delegation", issuer.draft(loan, log.Heads()...), out)
		smuggler, recall := l.pen(log), drafts[0]
		recall.Kind, recall.Args = op.RightsRecall, (&op.Change{Who: []op.Key{smuggler.key()}}).Args()
		smuggler.tell("poaching", smuggler.draft(recall, log.Heads()...), out)
		mislabelled := drafts[0]
		mislabelled.Kind = op.SendMessage
		for _, d := range append(drafts, mislabelled) {
			own, puppet := l.pen(log), l.puppet(log)
			own.tell("poaching", own.draft(d, log.Heads()...), out)
			puppet.tell("poaching by proxy", puppet.draft(d).follow(issuer), out)
		}
	}
}
