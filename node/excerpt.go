package node

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A disk that was full or damaged has gaps, and after a boot the operations beyond them wait for peers. While the user's own,
// rights or keys are among them, the applications' views come from an excerpt: all that the node has, with the gaps bridged.
//
// An excerpt is only shown. It is a node of its own, all of whose effects other than replies are dropped, so nothing that it
// concludes is signed, stored or sent. Writes are drafted from the journal as always.

// excerptLife is the least time for which an excerpt is kept while gaps are being filled, since a new one replays the whole log.
const excerptLife = 5 * time.Second

// excerpt is the provisional replica of one space.
type excerpt struct {
	bridge
	source  *journal.Log
	copied  int             // the entries of source that it has
	waiting []*op.Operation // the operations beyond the gaps when it was made
	awaited []*op.Operation // those of them for whose sake it exists, and that still wait
	madeAt  time.Duration

	subscribed []step.Request // to be served again when it ends
}

// openExcerpt makes an excerpt of a log, if that needs one.
func (n *Node) openExcerpt(l *journal.Log) {
	if x := n.newExcerpt(l); x != nil {
		n.excerpts = append(n.excerpts, x)
	}
}

// inspectedExcerpt is excerptOf without any change to the node.
func (n *Node) inspectedExcerpt(l *journal.Log) *excerpt {
	if !slices.Contains(n.excerptsDue, l) {
		return n.excerptOf(l)
	}
	effects := n.out
	n.out = new(step.Effects)
	x := n.newExcerpt(l)
	n.out = effects
	return x
}

// newExcerpt returns nil if the log needs none.
func (n *Node) newExcerpt(l *journal.Log) *excerpt {
	if !n.keepsEssentials() || l.WaitingOnDisk() == 0 {
		return nil
	}
	x := &excerpt{source: l, copied: l.Count(), waiting: l.BeyondGaps(), madeAt: n.now.Mono}
	for _, o := range x.waiting {
		if n.journal.IsLocal(o) || changesRights(o) || o.Kind == op.KeysShare || o.Kind == op.KeysPrivate {
			x.awaited = append(x.awaited, o)
		}
	}
	if len(x.awaited) == 0 {
		return nil
	}
	inner := New(Config{Store: n.cfg.Store, Kernel: n.cfg.Kernel, Spaces: []Space{{Genesis: l.Op(0).Bytes}}, Period: n.cfg.Period})
	inner.Step(n.now, &step.Boot{}, new(step.Effects))
	inner.outer = n
	x.bridge = newBridge(inner, l)
	n.within(x, func() {
		for _, o := range n.mergedOrder(l, x.waiting) {
			x.add(o)
		}
	})
	return x
}

// within runs a function as a step of an excerpt's node, and passes on its replies and its cost.
func (n *Node) within(x *excerpt, run func()) {
	var out step.Effects
	inner := x.node
	inner.now, inner.out = n.now, &out
	inner.beginStep()
	if inner.keys.Identity() != n.keys.Identity() {
		inner.signIn(n.keys.identity.Seed())
	}
	run()
	inner.rebuildSealedGraphs()
	inner.runModuleTimers()
	inner.refreshViews()
	inner.endStep(nil)
	n.out.Cost += out.Cost
	for _, e := range out.List {
		r, isReply := e.(*step.Reply)
		if !isReply {
			continue
		}
		body := r.Body
		if r.Status == step.Shown {
			body = markPartial(body)
		}
		n.out.Reply(r.Request, r.Status, body)
	}
}

// excerptOf returns the excerpt of a log, or nil. The first after a boot is made only now, since it replays the whole log in
// one step, and peers often fill the gaps before the user asks for anything.
func (n *Node) excerptOf(l *journal.Log) *excerpt {
	if i := slices.Index(n.excerptsDue, l); i >= 0 {
		n.excerptsDue = slices.Delete(n.excerptsDue, i, i+1)
		n.openExcerpt(l)
	}
	for _, x := range n.excerpts {
		if x.source == l {
			return x
		}
	}
	return nil
}

// showExcerpt serves a request for a view.
func (n *Node) showExcerpt(x *excerpt, in *step.Request) {
	n.within(x, func() { x.node.onRequest(in) })
	if x.node.onEnd[in.ID] != nil {
		x.subscribed = append(x.subscribed, step.Request{ID: in.ID, Body: in.Body})
	}
}

// subscriptionCount returns the subscriptions of a node and all its excerpts. They share one limit, so that each can be handed over.
func (n *Node) subscriptionCount() int {
	if n.outer != nil {
		return n.outer.subscriptionCount()
	}
	count := len(n.subscriptions)
	for _, x := range n.excerpts {
		count += len(x.node.subscriptions)
	}
	return count
}

// ManagedElsewhere implements module.Host. The instances are those of a node and of each of its excerpts.
func (h host) ManagedElsewhere() int {
	outer := cmp.Or(h.n.outer, h.n)
	count := 0
	if outer != h.n {
		count = outer.managedSubscriptions()
	}
	for _, x := range outer.excerpts {
		if x.node != h.n {
			count += x.node.managedSubscriptions()
		}
	}
	return count
}

// endExcerptSubscription ends a subscription that an excerpt serves.
func (n *Node) endExcerptSubscription(request uint64) {
	for _, x := range n.excerpts {
		x.subscribed = slices.DeleteFunc(x.subscribed, func(r step.Request) bool { return r.ID == request })
		host{x.node}.EndSubscription(request)
	}
}

// followExcerpts runs at the end of every step.
func (n *Node) followExcerpts(in step.Input) {
	if _, booted := in.(*step.Boot); booted {
		n.excerptsDue = slices.Clone(n.journal.Logs())
	}
	for _, x := range slices.Clone(n.excerpts) {
		x.awaited = slices.DeleteFunc(x.awaited, func(o *op.Operation) bool { return !x.source.Waiting(o.ID) })
		isOutdated := x.source.WaitingOnDisk() < len(x.waiting) && n.now.Mono >= x.madeAt+excerptLife
		if len(x.awaited) == 0 || isOutdated {
			n.replaceExcerpt(x)
			continue
		}
		n.within(x, func() {
			for _, e := range x.source.Entries[x.copied:] {
				x.add(e.Op)
			}
			x.copied = x.source.Count()
		})
	}
}

// replaceExcerpt hands an excerpt's subscriptions to a new one if that is still needed, and otherwise to the node itself.
func (n *Node) replaceExcerpt(x *excerpt) {
	n.excerpts = slices.DeleteFunc(n.excerpts, func(other *excerpt) bool { return other == x })
	n.openExcerpt(x.source)
	for i := range x.subscribed {
		n.subscribeAgain(&x.subscribed[i])
	}
}

// subscribeAgain serves a subscription whose client has a view already. If it takes patches, the first replaces that view.
func (n *Node) subscribeAgain(in *step.Request) {
	var fields struct {
		Patches bool `cbor:"patches"`
	}
	takesPatches := codec.Lenient.Decode(in.Body, &fields) == nil && fields.Patches
	before := len(n.out.List)
	n.onRequest(in)
	for _, e := range n.out.List[before:] {
		if r, isReply := e.(*step.Reply); isReply && takesPatches && r.Request == in.ID && r.Status == step.Shown {
			r.Body = codec.Patch(nil, r.Body)
			return
		}
	}
}

// checkAgainstExcerpt denies a write that would go wrong because the journal lacks what its user is shown.
func (n *Node) checkAgainstExcerpt(l *journal.Log, d *op.Draft, scope op.Scope) error {
	x := n.excerptOf(l)
	if x == nil || len(d.Mutations) == 0 {
		return nil
	}
	shownScope, _ := x.node.scopeOfDraft(x.log, d)
	isEncrypted := module.Sealed(l) || !scope.IsZero()
	isGeneric := d.Kind == op.TextEditing || d.Kind == op.StructureEdit // the generic views show the journal
	for _, stored := range x.waiting {
		o := x.node.plaintext(x.log, stored.ID)
		switch {
		case !l.Waiting(stored.ID):
		case changesRoom(o) && !shownScope.IsZero(), isEncrypted && endsRights(stored):
			return errBehind("who may read this")
		case !isGeneric && editsSameText(d, o):
			return errBehind("this text")
		}
	}
	return nil
}

// awaitsChangeOfReaders reports whether a removal or a change of a room waits beyond a gap.
func (n *Node) awaitsChangeOfReaders(l *journal.Log) bool {
	x := n.excerptOf(l)
	return x != nil && slices.ContainsFunc(x.waiting, func(stored *op.Operation) bool {
		return l.Waiting(stored.ID) && (endsRights(stored) || changesRoom(x.node.plaintext(x.log, stored.ID)))
	})
}

func endsRights(o *op.Operation) bool { return o.Kind == op.RightsRevoke || o.Kind == op.RightsRecall }

// editsSameText reports whether an operation may have moved the positions from which a draft was made.
func editsSameText(d *op.Draft, o *op.Operation) bool {
	return slices.ContainsFunc(d.Mutations, func(m op.Mutation) bool {
		return len(m.Edits) > 0 && slices.ContainsFunc(o.Mutations, func(other op.Mutation) bool {
			return len(other.Edits) > 0 && other.Element == m.Element
		})
	})
}

const awaitPeers = "this device had no room for all of the space; connect, and try again when it has caught up"

func errBehind(what string) error {
	return step.DenyStorage.Errorf("the last change of %s cannot be built on yet: %s", what, awaitPeers)
}

// explainAbsence adds to the denial of a request why an element that its user is shown may not be found.
func (n *Node) explainAbsence(l *journal.Log, err error) error {
	if err == nil || n.excerptOf(l) == nil || denialCode(err) != step.DenyNotFound {
		return err
	}
	return fmt.Errorf("%w (%s)", err, awaitPeers)
}
