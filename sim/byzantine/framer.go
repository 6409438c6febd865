package byzantine

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Framer wants honest devices blamed for forks. Beside their operations it puts twins that it signs itself, the same with the signature
// written in another way, and true operations of its own with their incarnations and places (SEC-2; I15).
type Framer struct{}

func (*Framer) Kind() string { return "framer" }

func (*Framer) Lies() []string {
	return []string{"forged twin", "malleated signature", "borrowed incarnation"}
}

func (*Framer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return &framer{own: map[uint64]bool{}} })
}

type framer struct {
	honest
	own map[uint64]bool // incarnations that it has borrowed
}

// framed is how many chains it tries.
const framed = 6

func (s *framer) after(l *liar, _ step.Input, out *step.Effects) {
	for log, e := range l.news() {
		o, device := e.Op, l.node.Insides().Signer.Device()
		if o.Seq != 1 || e.Index == 0 || s.own[o.Incarnation] || len(s.own) == framed || o.Device == op.KeyOf(device) {
			continue
		}
		s.own[o.Incarnation] = true
		d := other(o)
		h := o.Header
		h.Schema = d.Schema()
		l.spread(log.ID, "forged twin", op.Sign(h, d.Body(), device), out)
		l.spread(log.ID, "malleated signature", malleated(o.Bytes), out)
		p := l.pen(log)
		p.incarnation = o.Incarnation
		p.tell("borrowed incarnation", p.draft(note("note", "a twin"), o.Deps...), out)
	}
}

// malleated adds the order of Ed25519's group to the S of a signature, which a lax verifier takes all the same (RFC 8032, 8.4).
func malleated(signed []byte) []byte {
	const order = "\xed\xd3\xf5\x5c\x1a\x63\x12\x58\xd6\x9c\xf7\xa2\xde\xf9\xde\x14" // and 2^252; little endian
	b, carry := bytes.Clone(signed), 0
	for i, digit := range append([]byte(order), append(make([]byte, 15), 0x10)...) {
		at := len(b) - 32 + i
		carry += int(b[at]) + int(digit)
		b[at], carry = byte(carry), carry>>8
	}
	return b
}
