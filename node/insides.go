package node

import (
	"crypto/cipher"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Insides are the parts of a node that a Byzantine wrapper needs in order to misbehave. An honest node does not use them.
type Insides struct {
	Signer  journal.Signer
	Journal *journal.Journal
	Overlay *overlay.Overlay
	Links   []*overlay.Link

	node *Node
}

// Insides returns the node's internals, or the zero value until it has booted.
func (n *Node) Insides() Insides {
	if n.journal == nil || n.opening != nil {
		return Insides{}
	}
	return Insides{Signer: &n.keys, Journal: n.journal, Overlay: n.overlay, Links: n.overlay.Links(), node: n}
}

// Rules returns the domain rules of the node's applications. The zero Insides returns those that every node has.
func (in Insides) Rules() []*module.Rule {
	if in.node == nil {
		return router.Rules().All
	}
	return module.RouterOf(in.node).Rules().All
}

// Graph returns the state of a space, which must not be modified.
func (in Insides) Graph(l *journal.Log) *graph.Graph { return in.node.graphs[l] }

// Seal returns what to sign for a draft: the draft itself, or in a sealed space its encrypted form. It returns false if
// the members do not share a key for that yet.
func (in Insides) Seal(l *journal.Log, d op.Draft, out *step.Effects) (op.Draft, bool) {
	k := in.node.keyring(l)
	if k == nil || !module.Sealed(l) || in.node.keys.identity == nil {
		return d, !module.Sealed(l)
	}
	shares, sealed, err := k.Seal(&d, op.KeyOf(in.node.keys.device), nil, out)
	return sealed, err == nil && len(shares) == 0
}

// TaskCipher returns the cipher with which the node's user, as a worker, talks to a requester in a sealed space. It
// returns nil if the user lacks a key.
func (in Insides) TaskCipher(l *journal.Log, requester op.Key, epochs []byte) cipher.AEAD {
	c := tasks.NewChannel(tasksHost{in.node}, l, requester, in.node.keys.Identity(), epochs)
	if c == nil {
		return nil
	}
	return c
}
