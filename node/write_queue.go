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
	if isChangeOfRights(r) {
		followsAnother := slices.ContainsFunc(n.writeQueue, func(w queuedWrite) bool { return isChangeOfRights(w.Request) })
		return followsAnother || n.awaitsLossOfRights(r) || n.awaitsSweep(r)
	}
	if n.cfg.Kernel.Schema < kit.PromiseSchema || !route.Module.IsWrite(r.Name) {
		return false
	}
	return len(n.writeQueue) > 0 || n.dependsOnPending(r)
}

func isChangeOfRights(r module.Request) bool {
	switch r.Name {
	case "grant", "revoke", "demote", "delegate", "recall", "narrow":
		return true
	}
	return false
}

// awaitsLossOfRights reports whether a request changes rights while an operation that may take some away is being committed. Whether
// the change is then allowed depends on the whole algorithm of rights, which sees only committed operations. A wrong guess would
// either deny a valid request, or sign an operation that every replica refuses.
func (n *Node) awaitsLossOfRights(r module.Request) bool {
	mayTakeRights := func(o *op.Operation) bool {
		return o.IsRights() && o.Kind != op.RightsGrant && o.Kind != op.RightsDelegate
	}
	return isChangeOfRights(r) && slices.ContainsFunc(n.journal.Pending(r.Log), mayTakeRights)
}

func (n *Node) dependsOnPending(r module.Request) bool {
	if n.awaitsSweep(r) || n.awaitsLossOfRights(r) {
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
