//go:build !lgos_first

package abi

import "github.com/lifegraph-os/lgos-sim/node/step"

// Type codes of the inputs and effects that release 4c0cc62 lacks.
const codeDescribed = firstLaterCode

// later codes what the vocabulary has gained since release 4c0cc62: the new fields of an older type, after its older
// ones, and all fields of a new type, whose code it sets.
func (c *coder) later(item any, code *uint8) {
	switch x := item.(type) {
	case *step.Boot:
		c.estimate(&x.Storage)
		c.bool(&x.More)
	case *step.Loaded:
		c.bool(&x.More)
	case *step.Read:
		c.text(&x.Start)
		number(c, &x.Limit.Records)
		number(c, &x.Limit.Bytes)
	case *step.Committed:
		c.estimate(&x.Storage)
	case *step.Run:
		c.bool(&x.Large)
		c.bytes(&x.Operand)
		if !c.reading || len(c.b) > 0 { // a hash has no length, so a missing one would be malformed
			c.hash(&x.OperandHash)
		}
	case *step.Dial:
		c.bool(&x.Negotiate)
	case *step.Describe:
		c.text(&x.SDP)
	case *step.Described:
		number(c, &x.Type)
		number(c, &x.Peer)
		number(c, &x.Session)
		c.text(&x.SDP)
		*code = codeDescribed
	}
}

func (c *coder) estimate(e *step.Estimate) {
	number(c, &e.Quota)
	number(c, &e.Usage)
}

// newLaterInput returns an empty input of a type that release 4c0cc62 lacks, or nil.
func newLaterInput(code uint8) step.Input {
	if code == codeDescribed {
		return new(step.Described)
	}
	return nil
}

// newLaterEffect returns an empty effect of a type that release 4c0cc62 lacks, or nil.
func newLaterEffect(code uint8) step.Effect { return nil }
