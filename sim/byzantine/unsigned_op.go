package byzantine

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// unsignedOp is an operation under construction, which a strategy may alter freely before signing it.
type unsignedOp struct {
	header       op.Header
	draft        op.Draft
	body         []byte                     // if set, replaces the draft's body
	editHeader   func(header []byte) []byte // if set, alters the encoded header before signing
	signedHeader []byte                     // the header as signed
	prevClock    uint64                     // the clock of prev
	foreignOp    op.ID                      // an operation of another space, if the node has one
	log          *journal.Log
	identityKey  ed25519.PrivateKey
}

// chainTip is the end of a chain that a strategy writes separately from the wrapped node's chain.
type chainTip struct {
	incarnation, seq, clock uint64
	last                    op.ID
}

// newUnsignedOp returns an operation that creates a note and extends a chain, with no other parents.
func newUnsignedOp(l *wrapper, log *journal.Log, own *chainTip) *unsignedOp {
	p := &unsignedOp{log: log, prevClock: own.clock, identityKey: ed25519.NewKeyFromSeed(l.env.Identity[:])}
	p.foreignOp = p.unknownID(0)
	for _, o := range l.node.Insides().Journal.Logs() {
		if o != log {
			p.foreignOp = o.Genesis
		}
	}
	p.draft.Kind = op.GraphEdit
	p.draft.Add(op.Mutation{Code: op.CreateNode, Type: "note"})
	p.header = op.Header{
		Format: 1, Space: log.ID, Device: op.KeyOf(l.node.Insides().Signer.Device()), Incarnation: own.incarnation,
		Seq: own.seq + 1, Prev: own.last, Clock: own.clock + 1,
	}
	if p.header.Seq == 1 {
		p.header.Identity, p.header.Certificate = op.KeyOf(p.identityKey), op.Certify(p.identityKey, p.header.Device)
	}
	return p
}

// addParents adds the given operations as parents if the log has them, up to op.MaxDeps.
func (p *unsignedOp) addParents(ids ...op.ID) {
	h := &p.header
	for _, id := range ids {
		if e, ok := p.log.Get(id); ok && len(h.Deps) < op.MaxDeps && id != h.Prev && !slices.Contains(h.Deps, id) {
			h.Deps = append(h.Deps, id)
			h.Clock = max(h.Clock, e.Op.Clock+1)
		}
	}
	slices.SortFunc(h.Deps, op.ID.Compare)
}

func (p *unsignedOp) sign(device ed25519.PrivateKey) []byte {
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
	if p.signedHeader = op.AppendHeader(nil, &p.header); p.editHeader != nil {
		p.signedHeader = p.editHeader(p.signedHeader)
	}
	return op.Seal(p.signedHeader, body, device)
}

func (p *unsignedOp) id() op.ID { return sha256.Sum256(p.signedHeader) }

// unknownID returns an id that no operation or identity has.
func (p *unsignedOp) unknownID(n uint64) op.ID {
	return sha256.Sum256(binary.BigEndian.AppendUint64(p.identityKey.Seed(), n))
}
