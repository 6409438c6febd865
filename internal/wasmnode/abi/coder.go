// Package abi defines the messages that cross the linear memory between the simulator and a node compiled to
// WebAssembly. Both sides compile it, each from its own revision, so the layout may only grow: every input and effect
// has a length, a reader skips the trailing fields that it does not know, and fields that are missing read as zero.
//
// A revision without this package gets a copy that is built with the tag lgos_first. Every file but later.go must
// therefore compile against release 4c0cc62.
package abi

import (
	"encoding/binary"
	"errors"
)

// ErrMalformed is returned for a message that is truncated or has an unknown type.
var ErrMalformed = errors.New("malformed message")

// coder writes or reads fields, so that one function states a layout for both directions.
type coder struct {
	b       []byte // what was written, or what remains to be read
	reading bool
	bad     bool
}

type integer interface {
	~uint8 | ~uint16 | ~uint32 | ~uint64 | ~int | ~int64
}

// number codes an integer as a varint. A negative one takes ten bytes.
func number[T integer](c *coder, v *T) {
	if c.reading {
		*v = T(c.uvarint())
	} else {
		c.b = binary.AppendUvarint(c.b, uint64(*v))
	}
}

func (c *coder) uvarint() uint64 {
	if len(c.b) == 0 {
		return 0
	}
	v, n := binary.Uvarint(c.b)
	if n <= 0 {
		c.bad, c.b = true, nil
		return 0
	}
	c.b = c.b[n:]
	return v
}

func (c *coder) take(n uint64) []byte {
	if n > uint64(len(c.b)) {
		c.bad, c.b = true, nil
		return nil
	}
	if n == 0 {
		return nil
	}
	taken := c.b[:n:n]
	c.b = c.b[n:]
	return taken
}

func (c *coder) bool(v *bool) {
	var n uint8
	if *v {
		n = 1
	}
	if number(c, &n); c.reading {
		*v = n == 1
	}
}

// bytes codes a byte string. What it reads aliases the message.
func (c *coder) bytes(v *[]byte) {
	if c.reading {
		*v = c.take(c.uvarint())
	} else {
		c.b = append(binary.AppendUvarint(c.b, uint64(len(*v))), *v...)
	}
}

func (c *coder) text(v *string) {
	if c.reading {
		*v = string(c.take(c.uvarint()))
	} else {
		c.b = append(binary.AppendUvarint(c.b, uint64(len(*v))), *v...)
	}
}

func (c *coder) hash(v *[32]byte) {
	if c.reading {
		*v = [32]byte{}
		copy(v[:], c.take(32))
	} else {
		c.b = append(c.b, v[:]...)
	}
}

// list codes a list whose items take at least one byte each.
func list[T any](c *coder, v *[]T, item func(*coder, *T)) {
	n := uint64(len(*v))
	if number(c, &n); c.reading {
		if *v = nil; n > uint64(len(c.b)) {
			c.bad = true
		} else if n > 0 {
			*v = make([]T, n)
		}
	}
	for i := range *v {
		item(c, &(*v)[i])
	}
}

// writeItem writes an input or effect: its length in four bytes, its type code and its fields.
func (c *coder) writeItem(item any) {
	at := len(c.b)
	c.b = append(c.b, 0, 0, 0, 0, 0)
	code := c.fields(item)
	c.later(item, &code)
	if code == 0 {
		panic("abi: no layout for an input or effect; add it to later.go")
	}
	binary.LittleEndian.PutUint32(c.b[at:], uint32(len(c.b)-at-4))
	c.b[at+4] = code
}

// nextItem returns the type code and the fields of the next item. The code is 0 if the message is malformed.
func (c *coder) nextItem() (code uint8, fields coder) {
	if length := c.take(4); length != nil {
		if b := c.take(uint64(binary.LittleEndian.Uint32(length))); b != nil {
			return b[0], coder{b: b[1:], reading: true}
		}
	}
	return 0, coder{}
}

// read fills an input or effect from its fields, and reports whether they were well formed.
func (c *coder) read(item any) bool {
	code := c.fields(item)
	c.later(item, &code)
	return !c.bad
}
