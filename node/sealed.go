package node

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
)

// sealed tells whether the bodies of a space are encrypted (SEC-1).
func sealed(l *journal.Log) bool { return l.Op(0).Charter.Secrecy != op.Plain }

// bootKeyrings follows the reading of the journal. A kernel that does not know sealed operations has no keyrings, and signs none.
func (n *Node) bootKeyrings(entropy [32]byte) {
	schema, _ := op.SchemaOf(op.Sealed)
	for _, l := range n.journal.Logs() {
		if sealed(l) && n.cfg.Kernel.Schema >= schema {
			n.keyrings = append(n.keyrings, secrets.New(l, n.rights, entropy))
		}
	}
}

// keyring is that of a log, or nil.
func (n *Node) keyring(l *journal.Log) *secrets.Keyring {
	for _, k := range n.keyrings {
		if k.Log == l {
			return k
		}
	}
	return nil
}

// readable is a log with the bodies that the node has read.
func (n *Node) readable(l *journal.Log) graph.Log {
	if k := n.keyring(l); k != nil {
		return k
	}
	return l
}

// pending are the own operations on their way to the disk, as they were drafted.
func (n *Node) pending(l *journal.Log) []*op.Operation {
	if k := n.keyring(l); k != nil {
		return k.ReadOwn(n.journal.Pending(l), n.out)
	}
	return n.journal.Pending(l)
}

// unseal takes an admitted operation into the keyring of its space, and what it hides into the graph.
func (n *Node) unseal(l *journal.Log, e *journal.Entry) {
	k := n.keyring(l)
	if k == nil {
		return
	}
	if k.Admitted(e, n.out) {
		n.planShares(k)
	}
	n.read(k, e)
}

func (n *Node) read(k *secrets.Keyring, e *journal.Entry) {
	if o := k.Read(e, n.out); o != nil {
		n.graphs[k.Log].Apply(o, *k.Log.Author(e), n.rights.IsVoid(k.Log, e.Index))
	}
}

// reread ends each step: a graph takes causes first, so that it is made anew when a key comes late, or another person signs in.
func (n *Node) reread() {
	for _, k := range n.keyrings {
		if !k.Changed() {
			continue
		}
		g := n.graphs[k.Log]
		g.Clear()
		for _, e := range k.Log.Entries {
			n.out.Cost += op.CostAdmit
			g.Apply(e.Op, *k.Log.Author(e), n.rights.IsVoid(k.Log, e.Index))
			n.read(k, e)
		}
		n.changed()
	}
}

// may tells whether somebody has the right to what will be signed for a draft.
func (n *Node) may(l *journal.Log, who op.Key, d *op.Draft) bool {
	if sealed(l) && op.Sealable(d.Kind) {
		return n.rights.May(l, who, &op.Draft{Kind: op.Sealed}) && n.rights.May(l, who, &op.Draft{Kind: op.KeysShare})
	}
	return n.rights.May(l, who, d)
}

// seal gives what is signed in place of a draft, after the shares that it needs.
func (n *Node) seal(l *journal.Log, d *op.Draft) (*op.Draft, error) {
	k := n.keyring(l)
	switch {
	case !sealed(l), op.OfRights(d.Kind), d.Kind == op.KeysShare, d.Kind == op.Place:
		return d, nil
	case k == nil:
		return nil, fmt.Errorf("this kernel does not know %q", op.Sealed)
	case !op.Sealable(d.Kind):
		return nil, fmt.Errorf("the space is sealed, and %s would be in plain", d.Kind)
	case n.keys.identity == nil:
		return nil, journal.ErrNobody
	}
	shares, box, err := k.Seal(d, op.KeyOf(n.keys.device), n.journal.Pending(l), n.out)
	if err != nil {
		return nil, err
	}
	return &box, n.share(l, shares)
}

func (n *Node) share(l *journal.Log, shares []op.Draft) error {
	for i := range shares {
		if err := n.author(l.ID, &shares[i], replica.Unasked); err != nil {
			return err
		}
	}
	return nil
}

// rekey follows the node's own change of rights: who joins gets her keys, and who goes no more.
func (n *Node) rekey(l *journal.Log) {
	if k := n.keyring(l); k != nil { // what cannot be signed is left to others
		_ = n.share(l, k.Owed(n.journal.Pending(l), n.out))
		_ = n.share(l, k.Rotate(n.journal.Pending(l), n.out))
	}
}

// planShares has it looked after, in a while, that members have all keys.
func (n *Node) planShares(keyrings ...*secrets.Keyring) {
	for _, k := range keyrings {
		if n.keys.identity != nil {
			n.scheduler.Soon(shareKeys, k.Delay(), n.out)
		}
	}
}

func (n *Node) shareKeys() {
	for _, k := range n.keyrings {
		if n.rights.Role(k.Log, n.keys.Identity()) >= op.Member {
			_ = n.share(k.Log, k.Owed(n.journal.Pending(k.Log), n.out)) // as in rekey
		}
	}
}
