package byzantine

import (
	"crypto/ed25519"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// pen writes a chain of its own beside the node's, in the name of any identity whose key the liar has.
type pen struct {
	*liar
	tip
	log    *journal.Log
	person ed25519.PrivateKey
}

// pen begins a chain in the name of the person beside the liar.
func (l *liar) pen(log *journal.Log) *pen {
	l.drawn++
	return &pen{liar: l, tip: tip{incarnation: l.drawn}, log: log, person: ed25519.NewKeyFromSeed(l.env.Identity[:])}
}

// puppet begins one in the name of a second identity, which nobody knows to be the liar's.
func (l *liar) puppet(log *journal.Log) *pen {
	p, seed := l.pen(log), sha256.Sum256(l.env.Identity[:])
	p.person = ed25519.NewKeyFromSeed(seed[:])
	return p
}

func (p *pen) key() op.Key { return op.KeyOf(p.person) }

// draft is the next operation, after some that the node holds.
func (p *pen) draft(d op.Draft, causes ...op.ID) *paper {
	x := newPaper(p.liar, p.log, &p.tip)
	if x.draft = d; x.header.Seq == 1 {
		x.header.Identity, x.header.Certificate = p.key(), op.Certify(p.person, x.header.Device)
	}
	x.name(causes...)
	return x
}

// follow adds the last operation of another pen to the causes, which the node need not hold.
func (x *paper) follow(p *pen) *paper {
	x.header.Deps, x.header.Clock = sorted(p.last, x.header.Deps...), max(x.header.Clock, p.clock+1)
	return x
}

// sign makes a paper the end of the chain.
func (p *pen) sign(x *paper) []byte {
	b := x.sign(p.node.Insides().Signer.Device())
	p.last, p.seq, p.clock = x.id(), x.header.Seq, x.header.Clock
	return b
}

// tell signs it, and spreads it as a lie of a kind.
func (p *pen) tell(kind string, x *paper, out *step.Effects) {
	p.spread(p.log.ID, kind, p.sign(x), out)
}

// note drafts a new node with a title.
func note(kind, title string) op.Draft {
	d := op.Draft{Kind: op.GraphEdit}
	e := d.Add(op.Mutation{Code: op.CreateNode, Type: kind})
	d.Add(op.Mutation{Code: op.Register, Element: e, Prop: "title", Value: text(title)})
	return d
}

// retitle drafts a change of the newest node of a log; ok is false where there is none.
func retitle(log *journal.Log, prop, value string) (d op.Draft, ok bool) {
	for i := log.Count() - 1; i > 0 && !ok; i-- {
		if o := log.Entries[i].Op; len(o.Mutations) > 0 && o.Mutations[0].Code == op.CreateNode {
			d, ok = op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.Register, Element: o.Mutations[0].Element, Prop: prop, Value: text(value)}}}, true
		}
	}
	return d, ok
}
