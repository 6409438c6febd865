package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A handler reads the graph, which lacks the operations that are still being committed, yet its operation follows them. Nor can
// it assume them, since their commits may fail. So a write that depends on one waits for the disk's answer.

// maxPendingWrites is how many operations of a space may be in commits before every write waits. Each write is checked against
// all of them, so without a limit a burst would cost the square of its size. That many keep any disk busy.
const maxPendingWrites = 256

// queuedWrite is a write that has not been validated yet.
type queuedWrite struct {
	module.Request
	route *module.Route
	user  op.Key // who was signed in when it arrived
}

// mustQueue reports whether a request has to wait. No write overtakes one that waits.
func (n *Node) mustQueue(route *module.Route, r module.Request) bool {
	if (changesRoles(r) || changesDelegations(r)) && n.isBecomingDevice(r) {
		return true
	}
	if changesRoles(r) {
		return n.awaitsResignation(r) || n.awaitsSweep(r) || n.hasQueued(changesDelegations)
	}
	if changesDelegations(r) {
		return n.rights.RevivesRevocation(r.Log, n.keys.Identity(), n.journal.Pending(r.Log)) || n.hasQueued(changesDelegations)
	}
	if n.cfg.Kernel.Schema < kit.PromiseSchema || !route.Module.IsWrite(r.Name) {
		return false
	}
	return len(n.writeQueue) > 0 || n.dependsOnPending(r)
}

func changesRoles(r module.Request) bool {
	return r.Name == "grant" || r.Name == "revoke" || r.Name == "demote"
}

func changesDelegations(r module.Request) bool {
	return r.Name == "delegate" || r.Name == "recall" || r.Name == "narrow"
}

func (n *Node) hasQueued(matches func(module.Request) bool) bool {
	return slices.ContainsFunc(n.writeQueue, func(w queuedWrite) bool { return matches(w.Request) })
}

// isBecomingDevice reports whether the acceptance of a link is being committed. It ends the rights that other users have delegated.
func (n *Node) isBecomingDevice(r module.Request) bool {
	return slices.ContainsFunc(n.journal.Pending(r.Log), func(o *op.Operation) bool { return o.Kind == op.RightsAccept })
}

// awaitsResignation reports whether a change of roles has to wait for the user's resignation, which leaves an admin's rights, or
// behind another such change.
func (n *Node) awaitsResignation(r module.Request) bool {
	resigns := func(o *op.Operation) bool { return o.Kind == op.RightsRevoke && op.Resigns(o.Args) }
	return slices.ContainsFunc(n.journal.Pending(r.Log), resigns) || n.hasQueued(changesRoles)
}

func (n *Node) dependsOnPending(r module.Request) bool {
	if n.awaitsSweep(r) {
		return true
	}
	pending := n.journal.Pending(r.Log)
	if len(pending) >= maxPendingWrites {
		return true
	}
	if n.rights.RevivesRevocation(r.Log, n.keys.Identity(), pending) {
		return true
	}
	if k := n.keyring(r.Log); k != nil && len(pending) > 0 {
		pending = slices.Concat(pending, k.ReadPending(pending, new(step.Effects))) // the step is not charged for its own plaintext
	}
	return slices.ContainsFunc(pending, func(o *op.Operation) bool { return n.mayEndOwnRights(o) || module.RouterOf(n).Depends(r, o) })
}

// mayEndOwnRights reports whether every write must wait for an operation. An upgrade changes the rules, and the revocation of
// another may close a cycle that removes its author. After the user's own leaving, a write is denied at once.
func (n *Node) mayEndOwnRights(o *op.Operation) bool {
	if o.Kind != op.RightsRevoke || !feature.WritesAwaitRevocations.InProtocol(n.cfg.Kernel.Max) {
		return o.IsUpgrade()
	}
	change, _ := op.ChangeOf(o.Kind, o.Args)
	return !slices.Contains(change.Who, n.keys.Identity())
}

// serveQueuedWrites serves the writes that need wait no longer. Call it when a commit ends, and when the user may have changed.
func (n *Node) serveQueuedWrites() {
	for len(n.writeQueue) > 0 && !n.dependsOnPending(n.writeQueue[0].Request) {
		w := n.writeQueue[0]
		n.writeQueue[0] = queuedWrite{}
		n.writeQueue = n.writeQueue[1:]
		err := n.serveQueued(w)
		if err != nil {
			n.deny(w.ID, err)
		}
	}
}

func (n *Node) serveQueued(w queuedWrite) error {
	if w.user != n.keys.Identity() {
		return step.DenyNotSignedIn.Errorf("another user signed in while this write waited; sign in and repeat it")
	}
	n.rebuildSealedGraphs()
	return w.route.Serve(n.asHost(), &n.instances, w.Request)
}
