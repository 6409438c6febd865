package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// In a sealed space, the operations of public tasks and the evidence of private ones are encrypted like any content.
// Offers and terms are not: they say nothing about a task, and the lottery needs every member to see the same ones,
// whenever it joined.

// sealsCompute reports whether the node's release computes in sealed spaces.
func (n *Node) sealsCompute() bool { return n.cfg.Kernel.Schema >= op.SealedComputeSchema }

// staysPlain reports whether operations of a kind are signed unencrypted in a sealed space.
func (n *Node) staysPlain(kind string) bool {
	if kind == op.ComputeOffer || kind == op.ComputeTerms {
		return n.sealsCompute()
	}
	if kind == op.RightsErasure {
		return true
	}
	return op.OfRights(kind) || kind == op.KeysShare || kind == op.KeysPrivate || kind == op.Place || kind == op.RightsCheckpoint
}

// canSeal reports whether the node's release encrypts operations of a kind.
func (n *Node) canSeal(kind string) bool {
	return op.Sealable(kind) || op.SealsArgs(kind) && n.sealsCompute()
}

// readSealed returns a sealed operation with its plaintext body, or nil if the signed-in user cannot read it.
func (n *Node) readSealed(l *journal.Log, e *journal.Entry) *op.Operation {
	k := n.keyring(l)
	if k == nil {
		return nil
	}
	return k.Read(e, n.out)
}

// applyToCompute passes an admitted operation to the layers of public and private tasks. A sealed one that cannot be
// read yet waits for onKeysChanged. out is nil while the journal is replayed.
func (n *Node) applyToCompute(l *journal.Log, e *journal.Entry, out *step.Effects) {
	n.compute.Applied(l, e, out)
	if n.cfg.Kernel.Known(e.Op) {
		n.tasks.Applied(l, e)
	}
	if e.Op.Kind == op.Sealed && module.Sealed(l) && n.sealsCompute() && !n.applySealedCompute(l, e, out) {
		n.unreadByCompute[l] = append(n.unreadByCompute[l], e.Index)
	}
}

// applySealedCompute passes on a sealed operation if it is about a task, and reports whether the node is done with it.
func (n *Node) applySealedCompute(l *journal.Log, e *journal.Entry, out *step.Effects) bool {
	o := n.readSealed(l, e)
	switch {
	case o == nil:
		return false
	case !op.SealsArgs(o.Kind) || !n.mayHaveComputed(l, e, o.Kind):
		return true
	case n.compute.LacksTask(l, o):
		return false
	}
	plain := *e
	plain.Op = o
	n.compute.Applied(l, &plain, out)
	n.tasks.Applied(l, &plain)
	return true
}

// mayHaveComputed reports whether the author of a sealed operation has the right to its kind, which admission could not
// see. Otherwise a member's delegates could make up a quorum.
func (n *Node) mayHaveComputed(l *journal.Log, e *journal.Entry, kind string) bool {
	return e.Op.Device == op.KeyOf(n.keys.device) || n.rights.AuthorRole(l, e.Index) >= op.Member ||
		n.rights.May(l, *l.Author(e), &op.Draft{Kind: kind})
}

// onKeysChanged lets the layers of tasks catch up once other operations of a sealed space have become readable.
func (n *Node) onKeysChanged(l *journal.Log) {
	if !n.sealsCompute() {
		return
	}
	early := slices.DeleteFunc(slices.Clone(n.journal.Early()), func(o *op.Operation) bool { return o.Space != l.ID })
	for _, o := range n.keyring(l).ReadOwn(early, n.out) {
		n.compute.Said(o)
	}
	n.unreadByCompute[l] = slices.DeleteFunc(n.unreadByCompute[l], func(i uint32) bool {
		return n.applySealedCompute(l, l.Entry(i), n.out)
	})
	n.compute.Wake()
	n.tasks.KeysChanged(l)
}
