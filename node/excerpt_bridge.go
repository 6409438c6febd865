package node

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// bridge admits operations to the node of an excerpt although ancestors are missing. Such an operation gets a copy of its header
// in which it follows all that came before. It keeps its id and its body, so its elements are the real ones.
//
// The order that this invents can differ from the real one, and certificates do not count across a gap. So an excerpt may
// decide otherwise than the whole journal between concurrent writes, or between a write and a concurrent revocation.
type bridge struct {
	node *Node
	log  *journal.Log

	authors map[chainName]op.Key
	tips    map[chainName]*op.Operation // the last copy of each chain
	copies  map[op.ID]bool

	headsBefore map[op.Key][]op.ID // the last revocation of each identity
}

type chainName struct {
	device      op.Key
	incarnation uint64
}

func newBridge(inner *Node, source *journal.Log) bridge {
	genesis := source.Op(0)
	return bridge{
		node: inner, log: inner.journal.Log(source.ID), tips: map[chainName]*op.Operation{}, copies: map[op.ID]bool{},
		authors:     map[chainName]op.Key{{genesis.Device, genesis.Incarnation}: genesis.Identity},
		headsBefore: map[op.Key][]op.ID{},
	}
}

// add admits an operation, unless its author is not known or has no right to it. Its ancestors must not come later.
func (b *bridge) add(o *op.Operation) {
	chain := chainName{o.Device, o.Incarnation}
	if o.Seq == 1 {
		b.authors[chain] = o.Identity
	}
	author, isKnown := b.authors[chain]
	switch {
	case b.log.Has(o):
	case b.hasParents(o):
		b.admit(o)
	case isKnown && (o.Kind != op.RightsCheckpoint || o.IsUpgrade()):
		bridged := b.copyOf(o, author, b.tips[chain])
		if b.admit(bridged) {
			b.tips[chain] = bridged
			b.copies[o.ID] = true
		}
	}
}

// hasParents reports whether the log has an operation's parents as they were signed.
func (b *bridge) hasParents(o *op.Operation) bool {
	lacks := func(id op.ID) bool {
		_, admitted := b.log.Number(id)
		return !admitted || b.copies[id]
	}
	return !slices.ContainsFunc(o.Deps, lacks) && (o.Seq == 1 || !lacks(o.Prev))
}

// parentsFor returns the operations that a copy follows. Those are the heads, unless they would take away a right that the whole
// journal found its author to have. The copy is then concurrent with the author's revocation, so that a key which it shares
// is not lost.
func (b *bridge) parentsFor(o *op.Operation, author op.Key) []op.ID {
	earlier, isRevoked := b.headsBefore[author]
	mayBringKey := o.IsRights() || o.Kind == op.KeysShare
	if isRevoked && mayBringKey && !b.node.rights.May(b.log, author, &op.Draft{Kind: o.Kind, Args: o.Args}) {
		return earlier
	}
	return b.log.Heads()
}

// noteRevocation records the heads before a revocation, for each identity that has a role to lose.
func (b *bridge) noteRevocation(o *op.Operation) {
	change, _ := op.ChangeOf(o.Kind, o.Args)
	for _, who := range change.Who {
		if b.node.rights.Role(b.log, who) >= op.Member {
			b.headsBefore[who] = slices.Clone(b.log.Heads())
		}
	}
}

// copyOf returns an operation with other parents. The copies of a chain form a chain of their own, which tip ends.
func (b *bridge) copyOf(o *op.Operation, author op.Key, tip *op.Operation) *op.Operation {
	c := *o
	c.Incarnation, c.Identity = ^o.Incarnation, author
	c.Seq, c.Prev, c.Clock = 1, op.ID{}, 0
	if tip != nil {
		c.Seq, c.Prev, c.Clock = tip.Seq+1, tip.ID, tip.Clock
	}
	c.Deps = slices.DeleteFunc(slices.Clone(b.parentsFor(o, author)), func(id op.ID) bool { return id == c.Prev })
	c.Deps = c.Deps[:min(len(c.Deps), op.MaxDeps)]
	for _, id := range c.Deps {
		parent, _ := b.log.Get(id)
		c.Clock = max(c.Clock, parent.Op.Clock)
	}
	c.Clock++
	if o.IsUpgrade() { // it names its parents
		cut := *o.Certified
		cut.Heads = slices.Clone(b.log.Heads())
		c.Certified = &cut
	}
	return &c
}

func (b *bridge) admit(o *op.Operation) bool {
	n := b.node
	if o.Kind == op.RightsRevoke {
		b.noteRevocation(o)
	}
	admitted := n.journal.ReceiveOpened(b.log, 0, o, n.out)
	for _, e := range admitted {
		n.apply(e, n.out)
	}
	return len(admitted) > 0
}

// mergedOrder returns the operations of a log and those that wait beyond its gaps, ancestors first. What the user has written
// since comes after those that wait, although its clock is lower.
func (n *Node) mergedOrder(l *journal.Log, waiting []*op.Operation) []*op.Operation {
	newest := slices.MaxFunc(waiting, func(a, b *op.Operation) int { return cmp.Compare(a.WallMS, b.WallMS) })
	admitted := journal.OpsOf(l.Entries)
	since := slices.IndexFunc(admitted, func(o *op.Operation) bool { return o.WallMS > newest.WallMS && n.journal.IsLocal(o) })
	if since < 0 {
		since = len(admitted)
	}
	before := slices.Concat(admitted[:since], waiting)
	slices.SortStableFunc(before, func(a, b *op.Operation) int { return cmp.Compare(a.Clock, b.Clock) })
	return append(before, admitted[since:]...)
}
