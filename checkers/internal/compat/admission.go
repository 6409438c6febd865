package compat

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// opEvidence is what each release did with each operation.
type opEvidence struct {
	byID        map[decode.Key]*opRecord
	all         []*opRecord // in the order of their first admission
	unlearned   []*opRecord // those whose bytes the history lacks
	bySignature map[signature]*opRecord
	refusals    []refusal // undecided: no other release has admitted them yet
	refused     map[refusalKey]bool
}

type signature [ed25519.SignatureSize]byte

// signatureOf returns the bytes that end an operation. They identify it even if its header was changed.
func signatureOf(op []byte) (s signature) {
	copy(s[:], op[max(0, len(op)-len(s)):])
	return s
}

// opRecord is an operation that some honest host admitted.
type opRecord struct {
	id            decode.Key
	op            *model.Operation // nil until the history has it
	unknownFields bool
	uses          []use // one for each release that admitted it or passed it on
}

// use is what the nodes of one release did with an operation.
type use struct {
	release  *release
	admitter sim.HostID // the first that admitted it
	passedOn int        // how often one of them gave it to a host that then admitted it
}

func (o *opRecord) useBy(r *release) *use {
	for i := range o.uses {
		if o.uses[i].release == r {
			return &o.uses[i]
		}
	}
	o.uses = append(o.uses, use{release: r})
	return &o.uses[len(o.uses)-1]
}

// refusal is the first time that a release refused some bytes.
type refusal struct {
	release *release
	host    sim.HostID
	life    uint32
	at      time.Duration
	event   string
	reason  string
	bytes   []byte
	id      decode.Key // zero if the bytes have no header
	decoded bool       // the node verified the bytes, so it refused every copy with this id

	peer   sim.HostID
	sender *release // the peer's, if it is honest and the bytes arrived as it sent them
}

type refusalKey struct {
	release, sender *release
	hash            decode.Key
}

func newOpEvidence() opEvidence {
	return opEvidence{byID: map[decode.Key]*opRecord{}, bySignature: map[signature]*opRecord{}, refused: map[refusalKey]bool{}}
}

func (c *Checker) onApplied(e *sim.Event, h *hostState, n *step.Note) {
	o := c.ops.byID[n.Op]
	if o == nil {
		o = &opRecord{id: n.Op}
		c.ops.byID[n.Op] = o
		c.ops.all, c.ops.unlearned = append(c.ops.all, o), append(c.ops.unlearned, o)
	}
	u := o.useBy(h.release)
	u.admitter = cmp.Or(u.admitter, e.Host)
	c.recordCarrier(e, h, o)
	c.checkRecovered(e, h, o)
}

// learnAdmitted adds the bytes of the operations that the history has come to know, as it does at a sample.
func (c *Checker) learnAdmitted() {
	c.ops.unlearned = slices.DeleteFunc(c.ops.unlearned, func(o *opRecord) bool {
		if o.op = c.History.Ops[o.id]; o.op == nil {
			return false
		}
		c.ops.bySignature[signatureOf(o.op.Bytes)] = o
		c.classify(o)
		return true
	})
}

// onRefused records a refusal. One for a refused parent adds nothing to the parent's.
func (c *Checker) onRefused(e *sim.Event, h *hostState, n *step.Note) {
	if n.Text == step.RefuseCause || c.History.Misdirected(n) {
		return
	}
	r := refusal{release: h.release, host: e.Host, life: e.Life, reason: n.Text, id: n.Op, decoded: n.Op != decode.Key{}}
	if p := c.cause(e); p != nil && !p.suspect && p.peer == sim.HostOf(n.Peer) {
		r.peer, r.sender = p.peer, p.release
	}
	key := refusalKey{r.release, r.sender, sha256.Sum256(n.Data)}
	if c.ops.refused[key] {
		return
	}
	c.ops.refused[key] = true
	var parts [][]byte
	if !r.decoded && c.History.CBOR.Unmarshal(n.Data, &parts) == nil && len(parts) == 3 {
		r.id = sha256.Sum256(parts[0])
	}
	r.at, r.event, r.bytes = e.Key.At, e.ID(), bytes.Clone(n.Data)
	c.ops.refusals = append(c.ops.refusals, r)
}

// checkRefusals decides the refusals that can be decided. The others are kept, since another release may yet admit them.
func (c *Checker) checkRefusals(v sim.View) {
	c.ops.refusals = slices.DeleteFunc(c.ops.refusals, func(r refusal) bool {
		o := c.ops.byID[r.id]
		if o != nil && o.op == nil {
			return false
		}
		if o != nil && (r.decoded || bytes.Equal(r.bytes, o.op.Bytes)) {
			return c.History.MayRefuse(r.host, r.life, o.op) || c.checkAdmission(v, r, o)
		}
		if r.sender != nil && !r.decoded {
			return c.checkAltered(r)
		}
		return o != nil // a bad copy of a good operation
	})
}

// checkAdmission checks that no other release admitted an operation that one refused. It reports whether one did.
func (c *Checker) checkAdmission(v sim.View, r refusal, o *opRecord) bool {
	for _, u := range o.uses {
		if u.release == r.release || u.admitter == 0 || !r.decoded && !c.isAdmittedCopy(v, u.admitter, o.op) {
			continue
		}
		c.props.sameAdmission.Check()
		c.props.sameAdmission.Fail(report.At(r.at, r.host, u.admitter).Event(r.event).Ops(o.id),
			"%s admits %s that %s refuses (%s), such as %s", u.release, describeKind(o.op), r.release, r.reason, o.op)
		return true
	}
	return false
}

// isAdmittedCopy reports whether the history's copy of an operation is the one that a host admitted. It may otherwise be
// a forgery with the same id, which is rightly refused.
func (c *Checker) isAdmittedCopy(v sim.View, h sim.HostID, o *model.Operation) bool {
	if o.Honest || o.Verified() {
		return true
	}
	shown := v.Inspect(h, model.InspectQuery(step.InspectOp, o.ID))
	return len(shown) > 0 && o.Is(shown[1:])
}

// checkAltered explains bytes from an honest peer that are no operation that anybody admitted: the sender changed an
// operation, or the receiver unpacks it differently. It reports whether that is decided.
func (c *Checker) checkAltered(r refusal) bool {
	where := report.At(r.at, r.peer, r.host).Event(r.event)
	o := c.ops.bySignature[signatureOf(r.bytes)]
	switch {
	case o != nil && c.isUnknown(o, r.sender):
		c.props.unknownUnchanged.Check()
		c.props.unknownUnchanged.Fail(where.Ops(o.id), "%s changes %s as it passes them on, and %s refuses them (%s): %s",
			r.sender, c.describeUnknown(o, r.sender), r.release, r.reason, report.Diff(o.op.Bytes, r.bytes))
	case o == nil && len(c.ops.unlearned) > 0 && r.sender == r.release:
		return false
	case r.sender != r.release:
		c.props.sameFrameMeaning.Check()
		c.props.sameFrameMeaning.Fail(where, "%s reads other bytes from %s's frames than the operations that were sent, and refuses them (%s)",
			r.release, r.sender, r.reason)
	}
	return true
}

// countAdmissions counts the operations that two releases admitted.
func (c *Checker) countAdmissions() {
	for _, o := range c.ops.all {
		if first := slices.IndexFunc(o.uses, use.admitted); slices.ContainsFunc(o.uses[first+1:], use.admitted) {
			c.compared.ops++
		}
	}
	c.props.sameAdmission.CheckN(c.compared.ops)
}

func (u use) admitted() bool { return u.admitter != 0 }

// describeKind names the operations of one kind. Sealed ones go by their content, where the checkers can read it.
func describeKind(o *model.Operation) string {
	if o == nil || o.Kind == "" {
		return "operations"
	}
	return o.Kind + " operations"
}
