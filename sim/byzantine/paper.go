package byzantine

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// paper is an operation before it is signed.
type paper struct {
	header op.Header
	draft  op.Draft
	body   []byte                     // if not that of the draft
	bend   func(header []byte) []byte // changes what is signed; nil for most
	sealed []byte                     // the header as it was signed
	after  uint64                     // the clock of prev
	other  op.ID                      // an operation of another space, if the node holds one
	log    *journal.Log
	person ed25519.PrivateKey
}

// tip is the end of the liar's own chain in a space, which it writes beside that of its node.
type tip struct {
	incarnation, seq, clock uint64
	last                    op.ID
}

// newPaper is a note on top of a chain, without other causes.
func newPaper(l *liar, log *journal.Log, own *tip) *paper {
	p := &paper{log: log, after: own.clock, person: ed25519.NewKeyFromSeed(l.env.Identity[:])}
	p.other = p.nobody(0)
	for _, o := range l.node.Insides().Journal.Logs() {
		if o != log {
			p.other = o.Genesis
		}
	}
	p.draft.Kind = op.GraphEdit
	p.draft.Add(op.Mutation{Code: op.CreateNode, Type: "note"})
	p.header = op.Header{
		Format: 1, Space: log.ID, Device: op.KeyOf(l.node.Insides().Signer.Device()), Incarnation: own.incarnation,
		Seq: own.seq + 1, Prev: own.last, Clock: own.clock + 1,
	}
	if p.header.Seq == 1 {
		p.header.Identity, p.header.Certificate = op.KeyOf(p.person), op.Certify(p.person, p.header.Device)
	}
	return p
}

// name adds causes, as many as an operation may have.
func (p *paper) name(ids ...op.ID) {
	h := &p.header
	for _, id := range ids {
		if e, ok := p.log.Get(id); ok && len(h.Deps) < op.MaxDeps && id != h.Prev && !slices.Contains(h.Deps, id) {
			h.Deps = append(h.Deps, id)
			h.Clock = max(h.Clock, e.Op.Clock+1)
		}
	}
	slices.SortFunc(h.Deps, op.ID.Compare)
}

func (p *paper) sign(device ed25519.PrivateKey) []byte {
	body := p.body
	if body == nil {
		body = p.draft.Body()
	}
	if p.header.Schema == 0 {
		p.header.Schema = p.draft.Schema()
	}
	if p.header.BodyHash == ([32]byte{}) {
		p.header.BodyHash = sha256.Sum256(body)
	}
	if p.sealed = op.AppendHeader(nil, &p.header); p.bend != nil {
		p.sealed = p.bend(p.sealed)
	}
	return op.Seal(p.sealed, body, device)
}

func (p *paper) id() op.ID { return sha256.Sum256(p.sealed) }

// nobody is a name that nothing and nobody has.
func (p *paper) nobody(n uint64) op.ID {
	return sha256.Sum256(binary.BigEndian.AppendUint64(p.person.Seed(), n))
}
