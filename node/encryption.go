package node

import (
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/messenger"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// bootKeyrings creates a keyring for each space that may have encrypted operations (SEC-1): for each sealed one and, in a
// release with private operations, for all. The journal must be loaded. A kernel that does not know sealed operations has no
// keyrings, and signs no such operations.
func (n *Node) bootKeyrings(entropy [32]byte) {
	n.keyringOf = map[*journal.Log]*secrets.Keyring{}
	for _, l := range n.journal.Logs() {
		private := n.supports(op.Private)
		if !private && !(module.Sealed(l) && n.supports(op.Sealed)) {
			continue
		}
		k := secrets.New(l, n.rights, entropy)
		k.OnNews = func() { n.keyringsHaveNews = true }
		if private {
			k.UseScopes(func(scope op.Scope) secrets.Audience { return n.privacy(l).Audience(scope) })
		}
		n.keyrings = append(n.keyrings, k)
		n.keyringOf[l] = k
	}
}

// supports reports whether the node's release knows a kind of operation.
func (n *Node) supports(kind string) bool {
	schema, _ := op.SchemaOf(kind)
	return n.cfg.Kernel.Schema >= schema
}

// keyring returns the keyring of a log, or nil.
func (n *Node) keyring(l *journal.Log) *secrets.Keyring {
	return n.keyringOf[l]
}

// decrypted returns a log in which the operations that the node has decrypted appear with their plaintext bodies.
func (n *Node) decrypted(l *journal.Log) graph.Log {
	if k := n.keyring(l); k != nil {
		return k
	}
	return l
}

// pending returns the node's own operations that are not yet committed, with their plaintext bodies.
func (n *Node) pending(l *journal.Log) []*op.Operation {
	if k := n.keyring(l); k != nil {
		return k.ReadPending(n.journal.Pending(l), n.out)
	}
	return n.journal.Pending(l)
}

// unseal passes an admitted operation to the keyring of its space, and applies its plaintext to the graph.
func (n *Node) unseal(l *journal.Log, e *journal.Entry) {
	k := n.keyring(l)
	if k == nil {
		return
	}
	if k.Admitted(e, n.out) || n.rights.RevisedBy(l, e) && k.Forwards() {
		n.scheduleKeySharing(k)
	}
	n.applyPlaintext(k, e)
	n.noteRoomChange(k, e)
	n.noteRoomVerdicts(k, e)
}

// applyPlaintext applies the body of a sealed operation to the graph, if the keyring can decrypt it.
func (n *Node) applyPlaintext(k *secrets.Keyring, e *journal.Entry) {
	if o := k.Read(e, n.out); o != nil {
		n.updateEffect(k.Log, n.enforcers[k.Log].Admitted(e))
		n.graphs[k.Log].Apply(o, *k.Log.Author(e), n.isVoid(k.Log, e.Index))
		n.content.Decrypted(k.Log, o)
	}
}

// rebuildSealedGraphs runs at the end of every step. A graph needs operations in causal order, so it is rebuilt when
// other operations become readable: a key arrives late, or another user signs in. Private operations need no rebuild.
func (n *Node) rebuildSealedGraphs() {
	if !n.keyringsHaveNews {
		return
	}
	n.keyringsHaveNews = false
	for _, k := range n.keyrings {
		late := k.Late()
		if !k.Changed() {
			n.applyLate(k, late)
			continue
		}
		g := n.graphs[k.Log]
		g.Clear()
		n.effectChanges++
		n.enforcers[k.Log] = n.newEnforcer(k.Log)
		for _, e := range k.Log.Entries {
			n.out.Cost += op.CostAdmit
			n.updateEffect(k.Log, n.enforcers[k.Log].Admitted(e))
			g.Apply(e.Op, *k.Log.Author(e), n.isVoid(k.Log, e.Index))
			n.applyPlaintext(k, e)
		}
		n.onKeysChanged(k.Log)
		n.changed()
	}
}

// may reports whether a user is authorized for the operations that will be signed for a draft. In a sealed space these
// are a sealed operation and its key shares.
func (n *Node) may(l *journal.Log, user op.Key, d *op.Draft) bool {
	if n.rights.PendingForbids(l, user, n.journal.Pending(l), d) {
		return false
	}
	scope, byReaders := n.readersApplyPolicy(l, user, d)
	if byReaders {
		return n.mayWriteEncrypted(l, user, d, scope)
	}
	if module.Sealed(l) && op.SealsArgs(d.Kind) && !n.rights.May(l, user, d) {
		return false
	}
	if module.Sealed(l) && n.canSeal(d.Kind) {
		return n.rights.May(l, user, &op.Draft{Kind: op.Sealed}) && n.rights.May(l, user, &op.Draft{Kind: op.KeysShare})
	}
	return n.rights.May(l, user, d)
}

// seal returns what to sign for a draft: the draft itself, or in a sealed space or a scope its encrypted form. It first
// signs the key shares that readers will need. In a space with checkpoints, the draft's text becomes payloads.
func (n *Node) seal(l *journal.Log, d *op.Draft, scope op.Scope) (*op.Draft, error) {
	k := n.keyring(l)
	if k != nil && op.Sealable(d.Kind) && !l.Charter().Voters.IsZero() {
		d = d.Detached(k.Secret())
	}
	switch {
	case !module.Sealed(l) && scope.IsZero(), n.staysPlain(d.Kind):
		return d, nil
	case k == nil:
		return nil, step.DenyUnsupported.Errorf("this node's release does not support sealed spaces")
	case !n.canSeal(d.Kind):
		return nil, step.DenyUnsupported.Errorf("the space is sealed, and %s cannot be encrypted", d.Kind)
	case n.keys.identity == nil:
		return nil, journal.ErrNobody
	}
	track := secrets.Track{Scope: scope, Lasting: d.Lasting(func(id op.ID) string { return n.plaintext(l, id).Kind })}
	track.Lasting = track.Lasting || scope.IsCoursework() // so that a new owner can take it over
	shares, box, err := k.SealOn(track, d, op.KeyOf(n.keys.device), n.journal.Pending(l), n.out)
	if err != nil {
		return nil, err
	}
	return &box, n.signShares(l, shares)
}

func (n *Node) signShares(l *journal.Log, shares []op.Draft) error {
	for i := range shares {
		if err := n.author(l.ID, &shares[i], replica.Unasked); err != nil {
			return err
		}
	}
	return nil
}

// rekey follows a change of rights by this node: it shares keys with new members, and rotates the key to exclude former
// ones. Shares that this node cannot sign are left to other members.
func (n *Node) rekey(l *journal.Log) {
	if k := n.keyring(l); k != nil {
		_ = n.signShares(l, k.OwedIn(n.sharesUnasked(l), n.journal.Pending(l), n.out))
		_ = n.signShares(l, k.Rotate(n.journal.Pending(l), n.out))
	}
}

// scheduleKeySharing schedules shareKeys, if a user is signed in.
func (n *Node) scheduleKeySharing(keyrings ...*secrets.Keyring) {
	for _, k := range keyrings {
		if n.keys.identity != nil && (module.Sealed(k.Log) || k.Forwards()) {
			n.scheduler.Soon(shareKeys, k.Delay(), n.out)
		}
	}
}

// shareKeys shares the keys that members still lack. As in rekey, shares that cannot be signed are left to others.
func (n *Node) shareKeys() {
	for _, k := range n.keyrings {
		if n.rights.Role(k.Log, n.keys.Identity()) >= op.Member {
			rooms := messenger.PrivacyAtRest(n.asHost(), k.Log, n.pending(k.Log))
			_ = n.signShares(k.Log, k.OwedBy(rooms.Audience, n.sharesUnasked(k.Log), n.journal.Pending(k.Log), n.out))
		}
	}
}
