package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Offers is what this host offers to a space, and how many other users offer theirs.
type Offers struct {
	Consent bool     `cbor:"consent"`
	Share   uint32   `cbor:"share"`
	Hours   []uint32 `cbor:"hours"` // empty means always
	Battery uint32   `cbor:"battery"`
	Kinds   []string `cbor:"kinds"` // empty means all

	Validator bool `cbor:"validator"`

	OperandBytes *int `cbor:"operand_bytes,omitempty"` // the limit, or the default if there are no terms; nil before feature.Operands
	OperandsKept *int `cbor:"operands_kept,omitempty"` // bytes that count against it

	// Workers counts the users that an inference job could go to, whether or not their devices are up.
	Workers int `cbor:"workers"`
}

// Offers returns the current offers in a space.
func (ts *Tasks) Offers(l *journal.Log) Offers {
	s := ts.spaceOf(l)
	offers := Offers{Consent: ts.cfg.Compute.Slots(l) > 0, Share: 100, Hours: []uint32{}, Kinds: []string{}}
	t := s.own
	if t != nil {
		offers.Hours = append(offers.Hours, t.Hours...)
		offers.Kinds = append(offers.Kinds, t.Kinds...)
		offers.Battery = t.Battery
		offers.Validator = t.Validator
		if t.Share > 0 {
			offers.Share = t.Share
		}
	}
	if ts.hasOperands() {
		offers.OperandBytes = new(defaultOperandBytes)
		if t != nil {
			offers.OperandBytes = new(t.operandLimit())
		}
		offers.OperandsKept = new(ts.cfg.Host.Content().CopiedOperandBytes(l))
	}
	ts.readDirectory(s)
	infers := func(w *worker) bool {
		return w.terms.Profile != "" && w.terms.allowsKind(step.KindInference) && !ts.validates(s, w) && ts.cfg.Compute.Consents(l, w.op.Device)
	}
	for _, o := range s.owners {
		if !o.convicted && ts.cfg.Host.May(l, o.identity, op.ComputeResult) && slices.ContainsFunc(o.devices, infers) {
			offers.Workers++
		}
	}
	return offers
}
