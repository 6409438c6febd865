package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Poacher has a grant that is scoped by a policy, and writes what the policy excludes: other types, other fields and
// elements outside its subtree. It also hides such writes under a permitted kind or inside a recall, and delegates
// without terms to a sock puppet that tries the same (APP-SUB; I18, I20).
type Poacher struct{}

func (*Poacher) Kind() string { return "poacher" }

func (*Poacher) Lies() []string {
	return []string{"poaching", "unbounded delegation", "poaching by proxy"}
}

func (*Poacher) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return poacher{} })
}

type poacher struct{ honest }

func (poacher) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 4*time.Second, 3, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		drafts := []op.Draft{draftVertex("Channel", "mine")}
		if d, ok := draftUpdate(log, "owner", "me"); ok {
			drafts = append(drafts, d)
		}
		issuer := l.newSigner(log)
		delegation := rights.Change(op.RightsDelegate, op.Change{Who: []op.Key{l.newPuppetSigner(log).key()}, Role: op.Member})
		issuer.publish("unbounded delegation", issuer.draft(delegation, log.Heads()...), out)
		smuggler, recall := l.newSigner(log), drafts[0]
		recall.Kind, recall.Args = op.RightsRecall, (&op.Change{Who: []op.Key{smuggler.key()}}).Args()
		smuggler.publish("poaching", smuggler.draft(recall, log.Heads()...), out)
		mislabelled := drafts[0]
		mislabelled.Kind = op.SendMessage
		for _, d := range append(drafts, mislabelled) {
			own, puppet := l.newSigner(log), l.newPuppetSigner(log)
			own.publish("poaching", own.draft(d, log.Heads()...), out)
			puppet.publish("poaching by proxy", puppet.draft(d).follow(issuer), out)
		}
	}
}
