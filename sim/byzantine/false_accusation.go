package byzantine

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Framer tries to get honest devices blamed for forks. For their operations it sends a conflicting one that it signed
// itself, a copy with a malleated signature, and a valid operation of its own with the same incarnation and position
// (SEC-2; I15).
type Framer struct{}

func (*Framer) Kind() string { return "framer" }

func (*Framer) Lies() []string {
	return []string{"forged twin", "malleated signature", "borrowed incarnation"}
}

func (*Framer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &framer{borrowed: map[uint64]bool{}} })
}

type framer struct {
	honest
	borrowed map[uint64]bool // incarnations already used
}

// maxFramed is the number of chains that it attacks.
const maxFramed = 6

func (s *framer) after(l *wrapper, _ step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		o, device := e.Op, l.node.Insides().Signer.Device()
		if o.Seq != 1 || e.Index == 0 || s.borrowed[o.Incarnation] || len(s.borrowed) == maxFramed || o.Device == op.KeyOf(device) {
			continue
		}
		s.borrowed[o.Incarnation] = true
		d := conflictingDraft(o)
		h := o.Header
		h.Schema = d.Schema()
		l.pushToAll(log.ID, "forged twin", op.Sign(h, d.Body(), device), out)
		l.pushToAll(log.ID, "malleated signature", malleated(o.Bytes), out)
		p := l.newSigner(log)
		p.incarnation = o.Incarnation
		p.publish("borrowed incarnation", p.draft(draftVertex("note", "a twin"), o.Deps...), out)
	}
}

// malleated adds the order of the Ed25519 group to the S of a signature, which a lax verifier still accepts (RFC 8032, 8.4).
func malleated(signed []byte) []byte {
	const order = "\xed\xd3\xf5\x5c\x1a\x63\x12\x58\xd6\x9c\xf7\xa2\xde\xf9\xde\x14" // plus 2^252; little-endian
	b, carry := bytes.Clone(signed), 0
	for i, digit := range append([]byte(order), append(make([]byte, 15), 0x10)...) {
		at := len(b) - 32 + i
		carry += int(b[at]) + int(digit)
		b[at], carry = byte(carry), carry>>8
	}
	return b
}
