package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// readersApplyPolicy reports whether a draft will be encrypted, and its readers will then apply a policy to it. It also returns
// the draft's scope.
func (n *Node) readersApplyPolicy(l *journal.Log, user op.Key, d *op.Draft) (scope op.Scope, apply bool) {
	if !feature.SealedPolicies.InCharter(l.Charter().Version) || !op.Sealable(d.Kind) || !n.rights.MayBeUnderPolicy(l, user) {
		return scope, false
	}
	scope, _ = n.scopeOfDraft(l, d) // scopeOfWrite denies the draft
	return scope, module.Sealed(l) || !scope.IsZero()
}

// mayWriteEncrypted is may for such a draft.
func (n *Node) mayWriteEncrypted(l *journal.Log, user op.Key, d *op.Draft, scope op.Scope) bool {
	p := rights.Plaintext{Draft: *d, Scope: scope, Read: n.decrypted(l).Op, Pending: n.pending(l)}
	return n.rights.May(l, user, &op.Draft{Kind: op.Sealed}) && n.rights.PermitsDraft(l, user, p)
}
