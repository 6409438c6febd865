package byzantine

import (
	"crypto/ed25519"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// chainSigner writes a chain separately from the wrapped node's, as any identity whose key the strategy has.
type chainSigner struct {
	*wrapper
	chainTip
	log         *journal.Log
	identityKey ed25519.PrivateKey
}

// newSigner starts a chain under the identity of this node's user.
func (l *wrapper) newSigner(log *journal.Log) *chainSigner {
	l.lastIncarnation++
	return &chainSigner{wrapper: l, chainTip: chainTip{incarnation: l.lastIncarnation}, log: log, identityKey: ed25519.NewKeyFromSeed(l.env.Identity[:])}
}

// newPuppetSigner starts a chain under a sock puppet: a second identity that nobody can link to this node's user.
func (l *wrapper) newPuppetSigner(log *journal.Log) *chainSigner {
	p, seed := l.newSigner(log), sha256.Sum256(l.env.Identity[:])
	p.identityKey = ed25519.NewKeyFromSeed(seed[:])
	return p
}

func (p *chainSigner) key() op.Key { return op.KeyOf(p.identityKey) }

// draft returns the next operation of the chain, with additional parents that the node must have.
func (p *chainSigner) draft(d op.Draft, parents ...op.ID) *unsignedOp {
	x := newUnsignedOp(p.wrapper, p.log, &p.chainTip)
	if x.draft = d; x.header.Seq == 1 {
		x.header.Identity, x.header.Certificate = p.key(), op.Certify(p.identityKey, x.header.Device)
	}
	x.addParents(parents...)
	return x
}

// follow adds another signer's last operation as a parent. The node does not need to have it.
func (x *unsignedOp) follow(p *chainSigner) *unsignedOp {
	x.header.Deps, x.header.Clock = insertSorted(p.last, x.header.Deps...), max(x.header.Clock, p.clock+1)
	return x
}

// sign signs an operation and makes it the tip of the chain.
func (p *chainSigner) sign(x *unsignedOp) []byte {
	b := x.sign(p.node.Insides().Signer.Device())
	p.last, p.seq, p.clock = x.id(), x.header.Seq, x.header.Clock
	return b
}

// publish signs an operation and pushes it to all neighbours as a Byzantine action of the given kind.
//
// It shows a certificate to the checkers at once. One that overtakes a forced checkpoint changes which beacons an honest host
// needs from the step that applies it, and the checkers verify that host's replies before the next sample.
func (p *chainSigner) publish(kind string, x *unsignedOp, out *step.Effects) {
	signed := p.sign(x)
	if x.draft.Kind == op.RightsCheckpoint {
		noteAuthored(p.last, signed, out)
	}
	p.pushToAll(p.log.ID, kind, signed, out)
}

// noteAuthored adds an operation to the checkers' history, which would otherwise learn it from a sample of an honest host.
func noteAuthored(id op.ID, signed []byte, out *step.Effects) {
	n := out.Note(step.NoteAuthored)
	n.Op, n.Data = id, signed
}

// draftVertex drafts a new vertex with a title.
func draftVertex(kind, title string) op.Draft {
	d := op.Draft{Kind: op.GraphEdit}
	e := d.Add(op.Mutation{Code: op.CreateNode, Type: kind})
	d.Add(op.Mutation{Code: op.Register, Element: e, Prop: "title", Value: cborText(title)})
	return d
}

// draftUpdate drafts a property change on the newest vertex in a log. ok is false if there is none.
func draftUpdate(log *journal.Log, prop, value string) (d op.Draft, ok bool) {
	for i := log.Count() - 1; i > 0 && !ok; i-- {
		if o := log.Entries[i].Op; len(o.Mutations) > 0 && o.Mutations[0].Code == op.CreateNode {
			d, ok = op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.Register, Element: o.Mutations[0].Element, Prop: prop, Value: cborText(value)}}}, true
		}
	}
	return d, ok
}
