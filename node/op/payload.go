package op

import (
	"bytes"
	"crypto/sha256"
	"strings"
	"unicode/utf8"
)

// From CharterV3 on, an operation may keep its users' text in payloads, which can be erased while its id and its signature stay
// valid. Its body is then an array: a skeleton, as a byte string, and the payloads. A payload is a byte string of a salt and
// data or, in a copy that lacks it, an array of that string's length and SHA-256. The header has the hash of the body that lacks
// them all. The salt goes with the data, so what remains does not confirm a guess.
//
// The skeleton is an ordinary body with holes, each of which takes the next payload:
//
//	[3, element, property]     a register without its value. The data is a string, an array or a map
//	[0, left, right, [parts]]  an insertion. A part is text, or the number of characters of a payload
//	3: any                     in the body of a sealable kind: its arguments
//
// A payload that is missing, or does not fit its hole, reads as a blank: the empty text, characters that the operation itself
// deletes, or no arguments. So no copy of an operation is more valid than another.
const (
	MaxPayloads = 255
	SaltBytes   = 16

	maxStubGrowth = 20 // bytes by which a copy can grow if it drops one payload
	argsHole      = 3  // the key in a skeleton
	valueDepth    = MaxDepth - 3
)

// Payload is one payload of an operation.
type Payload struct {
	Bytes []byte // the salt and the data; nil if this copy lacks them
	Size  uint32 // of these, as they were signed

	// The decoder fills in the rest from the skeleton.
	Hole      Hole
	Mutation  uint8  // for a register or characters
	Offset, N uint32 // of the characters, counted like TextEdit.Offset
}

// Hole is the place of a payload in its operation.
type Hole uint8

const (
	NoHole Hole = iota // the skeleton is encrypted, or does not use the payload
	RegisterHole
	TextHole
	ArgsHole
)

func (p *Payload) data() []byte { return p.Bytes[min(SaltBytes, len(p.Bytes)):] }

func hasPayloads(body []byte) bool { return len(body) > 0 && body[0]>>5 == majorArray }

// storedPayload is a payload as a body has it.
type storedPayload struct {
	bytes []byte // nil if the body lacks it
	size  uint64
	hash  []byte // nil unless the body lacks it
}

// walkBody calls visit with each payload of a body, and returns the skeleton, or nil if the body is not of that form.
func walkBody(body []byte, visit func(index int, p storedPayload)) (skeleton []byte) {
	r := reader{b: body}
	n := r.arrayUpTo(1 + MaxPayloads)
	skeleton = r.bytes()
	for i := 1; i < int(n) && r.failure == ""; i++ {
		p := r.storedPayload()
		if r.failure == "" {
			visit(i-1, p)
		}
	}
	if n < 2 || r.failure != "" || r.pos != len(body) {
		return nil
	}
	return skeleton
}

func (r *reader) storedPayload() (p storedPayload) {
	if r.peekMajor() == majorBytes {
		p.bytes = r.bytes()
		p.size = uint64(len(p.bytes))
	} else {
		r.expectArray(2)
		p.size, p.hash = r.uint(), r.bytes()
	}
	if p.size <= SaltBytes || p.size > MaxBytes || p.bytes == nil && len(p.hash) != sha256.Size {
		r.fail("malformed payload")
	}
	return p
}

// appendStub appends a payload as a body has it that lacks it.
func (p storedPayload) appendStub(b []byte) []byte {
	b = appendHead(append(b, majorArray<<5|2), majorUint, p.size)
	if p.bytes == nil {
		return appendBytes(b, p.hash)
	}
	hash := sha256.Sum256(p.bytes)
	return appendBytes(b, hash[:])
}

// beforePayloads returns the part of a well-formed body that precedes its payloads.
func beforePayloads(body []byte) []byte {
	r := reader{b: body}
	r.array()
	r.bytes()
	return body[:r.pos]
}

// hashOfBody returns the BodyHash of a body, which is the same whichever payloads it lacks.
func hashOfBody(body []byte) [32]byte {
	if !hasPayloads(body) {
		return sha256.Sum256(body)
	}
	var buffer [512]byte
	stripped := append(buffer[:0], beforePayloads(body)...)
	skeleton := walkBody(body, func(_ int, p storedPayload) { stripped = p.appendStub(stripped) })
	if skeleton == nil {
		return sha256.Sum256(body)
	}
	return sha256.Sum256(stripped)
}

// decodeWhole decodes a body that may have payloads.
func (o *Operation) decodeWhole(body []byte) string {
	if !hasPayloads(body) {
		return o.decodeBody(body)
	}
	skeleton := walkBody(body, func(_ int, p storedPayload) {
		o.Payloads = append(o.Payloads, Payload{Bytes: p.bytes, Size: uint32(p.size)})
	})
	switch {
	case skeleton == nil:
		return "malformed payloads"
	case o.Size()+maxStubGrowth*len(o.Payloads) > MaxBytes:
		return "some copy would be too long"
	}
	return o.decodeBody(skeleton)
}

// Size returns the length of the operation's encoding with all its payloads. Unlike len(Bytes), it is a function of the id.
func (o *Operation) Size() int {
	if !o.LacksPayloads() {
		return len(o.Bytes)
	}
	_, body, _, _ := split(o.Bytes)
	whole := len(beforePayloads(body))
	for i := range o.Payloads {
		whole += stringSize(int(o.Payloads[i].Size))
	}
	return len(o.Bytes) - stringSize(len(body)) + stringSize(whole)
}

// stringSize returns the length of the encoding of n bytes.
func stringSize(n int) int {
	var head [9]byte
	return len(appendHead(head[:0], majorBytes, uint64(n))) + n
}

// LackingPayloads returns the indexes of the payloads that this copy lacks, ascending.
func (o *Operation) LackingPayloads() (indexes []byte) {
	for i := range o.Payloads {
		if o.Payloads[i].Bytes == nil {
			indexes = append(indexes, byte(i))
		}
	}
	return indexes
}

// LacksPayloads reports whether this copy lacks any payload.
func (o *Operation) LacksPayloads() bool {
	for i := range o.Payloads {
		if o.Payloads[i].Bytes == nil {
			return true
		}
	}
	return false
}

// WithPayloads returns the copy of a stored operation that has the payloads that pick returns. Those must be its own, or nil.
// It returns o itself if they are the same.
func (s *Store) WithPayloads(o *Operation, pick func(index int) []byte) *Operation {
	body := bytes.Clone(beforePayloads(o.Body))
	walkBody(o.Body, func(i int, p storedPayload) {
		picked := pick(i)
		if picked == nil {
			body = p.appendStub(body)
		} else {
			body = appendBytes(body, picked)
		}
	})
	if bytes.Equal(body, o.Body) {
		return o
	}
	header, _, signature, _ := split(o.Bytes)
	other, err := s.open(assemble(header, body, signature), &o.Device)
	if err != nil {
		panic("op: a copy of a valid operation is invalid: " + err.Error())
	}
	return other
}

// takePayload returns the payload for the next hole of the skeleton that r reads.
func (o *Operation) takePayload(r *reader, hole Hole) *Payload {
	if r.holes == len(o.Payloads) {
		r.fail("a hole without a payload")
		return new(Payload)
	}
	p := &o.Payloads[r.holes]
	r.holes++
	p.Hole = hole
	return p
}

// isItem reports whether b is one canonical item with at most some levels of nesting.
func isItem(b []byte, depth int) bool {
	r := reader{b: b}
	r.skip(depth)
	return r.failure == "" && r.pos == len(b)
}

// fitsRegister reports whether a register's value may be a payload. Numbers and booleans may not, since rules depend on them.
func fitsRegister(value []byte) bool {
	if len(value) == 0 || len(value) > MaxValue {
		return false
	}
	major := value[0] >> 5
	return majorBytes <= major && major <= majorMap && isItem(value, valueDepth)
}

// fillRegister decodes a register with a hole.
func (o *Operation) fillRegister(r *reader, m *Mutation) {
	m.Element, m.Prop = o.ref(r, m.Index), r.text()
	p := o.takePayload(r, RegisterHole)
	p.Mutation = m.Index
	m.Value = p.data()
	if !fitsRegister(m.Value) {
		m.Value = []byte{majorText << 5}
	}
}

// fillArgs decodes the hole for the arguments.
func (o *Operation) fillArgs(r *reader) {
	r.raw()
	if len(o.Payloads) == 0 || !Sealable(o.Kind) {
		return
	}
	o.Args = o.takePayload(r, ArgsHole).data()
	if !isItem(o.Args, MaxDepth-1) {
		o.Args = nil
	}
}

// insertedText decodes the text of an insertion at an offset. It appends a deletion to blanks for each blank in it.
func (o *Operation) insertedText(r *reader, m *Mutation, offset uint32, blanks *[]TextEdit) string {
	if len(o.Payloads) == 0 || r.peekMajor() != majorArray {
		return r.text()
	}
	var text strings.Builder
	for range r.arrayUpTo(uint64(len(r.b))) {
		if r.peekMajor() != majorUint {
			part := r.text()
			text.WriteString(part)
			offset += uint32(utf8.RuneCountInString(part))
			continue
		}
		n, p := r.uint(), o.takePayload(r, TextHole)
		if r.failure != "" || n == 0 || n > uint64(p.Size-SaltBytes) {
			r.fail("a hole without characters, or with more than its payload has room for")
			return ""
		}
		p.Mutation, p.Offset, p.N = m.Index, offset, uint32(n)
		if utf8.Valid(p.data()) && utf8.RuneCount(p.data()) == int(n) {
			text.Write(p.data())
		} else {
			text.WriteString(strings.Repeat(" ", int(n)))
			*blanks = append(*blanks, TextEdit{At: Anchor{Op: o.ID, Offset: offset}, N: p.N})
		}
		offset += p.N
	}
	return text.String()
}
