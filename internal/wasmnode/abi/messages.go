package abi

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A call passes one message in and gets one out. The first byte of an answer is a status.
const (
	StatusOK    = 0
	StatusNil   = 1 // an Inspect without a result
	StatusPanic = 2 // the text of the panic follows
)

// InboxBytes is the size of the guest's buffer for messages, which it allocates once.
const InboxBytes = 16 << 10

// Description is a build's answer to lgos_describe, in CBOR.
type Description struct {
	Protocol uint8    // the highest that it speaks
	Schema   uint8    // the highest that it knows
	Settings []string // the fields of its node.Config
}

// Setup is the message of lgos_new, in CBOR.
type Setup struct {
	Config      []byte // node.Config in CBOR, by field name, without what the other fields here stand for
	MinProtocol uint8  // the lowest protocol to accept; the rest of Config.Kernel is the build's own
	Strategy    string // the name of the broadcast strategy's type in node/gossip; empty for the default
	Parameters  []byte // the strategy's exported fields in CBOR
	Addresses   bool   // addresses stand for keys, which the import address_key returns
}

// AppendInput appends the message of lgos_step.
func AppendInput(b []byte, now step.Now, nextConn step.Conn, in step.Input) []byte {
	c := coder{b: b}
	c.stepHeader(&now, &nextConn)
	c.writeItem(in)
	return c.b
}

// InputReader decodes the messages of lgos_step. It reuses one input of each type.
type InputReader struct{ inputs [256]step.Input }

// Read decodes a message. The input aliases b, and is nil if this revision lacks its type.
func (r *InputReader) Read(b []byte) (now step.Now, nextConn step.Conn, in step.Input, err error) {
	c := coder{b: b, reading: true}
	c.stepHeader(&now, &nextConn)
	code, fields := c.nextItem()
	if r.inputs[code] == nil {
		r.inputs[code] = newInput(code)
	}
	if in = r.inputs[code]; code == 0 || in != nil && !fields.read(in) {
		return now, nextConn, nil, ErrMalformed
	}
	return now, nextConn, in, nil
}

func (c *coder) stepHeader(now *step.Now, nextConn *step.Conn) {
	number(c, &now.Mono)
	number(c, &now.Wall)
	number(c, nextConn)
}

// AppendEffects appends the answer of lgos_step.
func AppendEffects(b []byte, out *step.Effects) []byte {
	c := coder{b: b}
	number(&c, &out.Cost)
	number(&c, &out.NextConn)
	for _, e := range out.List {
		c.writeItem(e)
	}
	return c.b
}

// ReadEffects adds the answer of lgos_step to out. The effects alias b.
func ReadEffects(b []byte, out *step.Effects) error {
	c := coder{b: b, reading: true}
	earlier := out.Cost
	number(&c, &out.Cost)
	number(&c, &out.NextConn)
	out.Cost += earlier
	for len(c.b) > 0 {
		code, fields := c.nextItem()
		e := newEffect(code)
		if code >= firstLaterCode && e == nil {
			return fmt.Errorf("effect %d is newer than this simulator", code)
		}
		if e == nil || !fields.read(e) {
			return ErrMalformed
		}
		out.List = append(out.List, e)
	}
	if c.bad {
		return ErrMalformed
	}
	return nil
}
