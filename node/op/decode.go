package op

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Domain separation prefixes, so that a signature cannot be reused for another purpose.
const (
	signPrefix    = "lgos-op-1"
	certifyPrefix = "lgos-device-1"
)

// inHeader starts the detail of a refusal for a malformed header.
const inHeader = "header: "

func malformed(detail string) *Refusal { return &Refusal{step.RefuseMalformed, detail} }

func badSignature() *Refusal {
	return &Refusal{step.RefuseSignature, "the device's signature does not verify"}
}

func badCertificate() *Refusal {
	return &Refusal{step.RefuseSignature, "the identity's certificate does not verify"}
}

// decode decodes and verifies an operation, and retains b. If signer is not nil, it has just signed b, so its signature
// is not checked. If certs is nil, no signature is checked.
func decode(b []byte, signer *Key, certs *certificates) (*Operation, *Refusal) {
	o, refusal := decodeTrusted(b)
	if refusal != nil {
		return nil, refusal
	}
	if hashOfBody(o.Body) != o.BodyHash {
		return nil, malformed("body does not match its hash")
	}
	if certs == nil {
		return o, nil
	}
	header, _, sig, _ := split(b)
	return o.verify(header, sig, signer, certs)
}

// decodeTrusted is decode without the checks of the body's hash and of the signatures.
func decodeTrusted(b []byte) (*Operation, *Refusal) {
	header, body, _, refusal := split(b)
	if refusal != nil {
		return nil, refusal
	}
	o := &Operation{Bytes: b, Body: body, ID: sha256.Sum256(header), Known: true}
	if why := o.decodeHeader(header); why != "" {
		return nil, malformed(inHeader + why)
	}
	if why := o.decodeWhole(body); why != "" {
		return nil, malformed("body: " + why)
	}
	o.Fault = o.validateBody()
	return o, nil
}

// split returns the three parts of an encoded operation.
func split(b []byte) (header, body, sig []byte, _ *Refusal) {
	if len(b) > MaxBytes {
		return nil, nil, nil, malformed("too long")
	}
	r := reader{b: b}
	r.expectArray(3)
	header, body, sig = r.bytes(), r.bytes(), r.bytes()
	if r.failure == "" && r.pos != len(b) {
		r.fail("trailing bytes")
	}
	if r.failure == "" && len(sig) != ed25519.SignatureSize {
		r.fail("signature of the wrong length")
	}
	if r.failure != "" {
		return nil, nil, nil, malformed(r.failure)
	}
	return header, body, sig, nil
}

// verify returns the operation if its signatures are valid.
func (o *Operation) verify(header, sig []byte, signer *Key, certs *certificates) (*Operation, *Refusal) {
	justSigned := signer != nil && *signer == o.Device
	if !justSigned && !certs.ed25519.Verify(o.Device[:], append([]byte(signPrefix), header...), sig) {
		return nil, badSignature()
	}
	if o.Seq == 1 && !certs.verify(&o.Header) {
		return nil, badCertificate()
	}
	for _, p := range o.precommits() {
		if !certs.votes.verify(p) {
			return nil, badPrecommit()
		}
	}
	return o, nil
}

func certificateMessage(device Key) []byte { return append([]byte(certifyPrefix), device[:]...) }

func (o *Operation) decodeHeader(b []byte) string {
	if !Canonical(b) {
		return "not canonical"
	}
	r := reader{b: b}
	const always = 1<<0 | 1<<1 | 1<<2 | 1<<3 | 1<<4 | 1<<7 | 1<<8 | 1<<9 | 1<<10
	var seen uint
	for range r.mapLen() {
		if r.peekMajor() != majorUint {
			r.raw()
			r.raw()
			continue
		}
		key := r.uint()
		if key <= 12 {
			seen |= 1 << key
		}
		switch key {
		case 0:
			o.Format = r.uint()
		case 1:
			r.fixed(o.Space[:])
		case 2:
			r.fixed(o.Device[:])
		case 3:
			o.Incarnation = r.uint()
		case 4:
			o.Seq = r.uint()
		case 5:
			r.fixed(o.Prev[:])
		case 6:
			o.decodeDeps(&r)
		case 7:
			o.Clock = r.uint()
		case 8:
			o.Schema = r.uint()
		case 9:
			o.WallMS = r.int()
		case 10:
			r.fixed(o.BodyHash[:])
		case 11:
			r.fixed(o.Identity[:])
		case 12:
			r.fixed(o.Certificate[:])
		default:
			r.raw()
		}
	}
	switch {
	case r.failure != "":
		return r.failure
	case seen&always != always:
		return "a field is missing"
	case o.Format != 1:
		return "unknown format"
	case o.Seq == 0:
		return "seq 0"
	case (seen>>5&1 == 1) != (o.Seq > 1):
		return "prev belongs to all but the first of a chain"
	case (seen>>11&1 == 1) != (o.Seq == 1), (seen>>12&1 == 1) != (o.Seq == 1):
		return "identity and certificate belong to the first of a chain"
	}
	return ""
}

func (o *Operation) decodeDeps(r *reader) {
	n := r.array()
	if n == 0 || n > MaxDeps {
		r.fail("none or too many deps")
		return
	}
	o.Deps = make([]ID, n)
	for i := range o.Deps {
		r.fixed(o.Deps[i][:])
		if i > 0 && o.Deps[i-1].Compare(o.Deps[i]) >= 0 {
			r.fail("deps not ascending")
		}
		if o.Deps[i] == o.Prev {
			r.fail("prev among the deps")
		}
	}
}

func (o *Operation) decodeBody(b []byte) string {
	if !Canonical(b) {
		return "not canonical"
	}
	r := reader{b: b}
	for range r.mapLen() {
		if r.peekMajor() != majorUint {
			r.raw()
			r.raw()
			continue
		}
		switch r.uint() {
		case 0:
			if o.Kind = r.text(); o.Kind == "" {
				r.fail("empty kind")
			}
		case 1:
			o.decodeMutations(&r)
		case 2:
			o.Args = r.raw()
		case argsHole:
			o.fillArgs(&r)
		default:
			r.raw()
		}
	}
	if r.failure == "" && o.Kind == "" {
		r.fail("no kind")
	}
	return r.failure
}

func (o *Operation) decodeMutations(r *reader) {
	n := r.array()
	if n == 0 || n > MaxMutations {
		r.fail("none or too many mutations")
		return
	}
	o.Mutations = make([]Mutation, n)
	var runes uint32 // characters inserted so far by the whole operation
	for i := range o.Mutations {
		m := &o.Mutations[i]
		m.Index = uint8(i)
		o.decodeMutation(r, m, &runes)
	}
}

func (o *Operation) decodeMutation(r *reader, m *Mutation, runes *uint32) {
	from := r.pos
	n := r.array()
	if n == 0 {
		r.fail("empty mutation")
		return
	}
	code := r.uint()
	if code > uint64(Move) {
		r.pos = from
		o.decodeSchema2(reader{b: r.raw()}, m, code)
		return
	}
	m.Code = Code(code)
	if m.Code == Register && n == 3 && len(o.Payloads) > 0 {
		o.fillRegister(r, m)
		return
	}
	if n != [...]uint64{2, 4, 2, 4, 4, 5, 4, 4, 4, 4}[m.Code] {
		r.fail("mutation of the wrong length")
		return
	}
	switch m.Code {
	case CreateNode:
		m.Element, m.Type = ElementOf(o.ID, m.Index), r.text()
	case CreateRelation:
		m.Element, m.Type = ElementOf(o.ID, m.Index), r.text()
		m.From, m.To = o.ref(r, m.Index), o.ref(r, m.Index)
	case Delete:
		m.Element = o.ref(r, m.Index)
	case Move:
		m.Element, m.From, m.To = o.ref(r, m.Index), o.ref(r, m.Index), o.ref(r, m.Index)
	default:
		m.Element, m.Prop = o.ref(r, m.Index), r.text()
		switch m.Code {
		case CounterAdd:
			m.Delta = r.int()
		case Text:
			o.decodeEdits(r, m, runes)
		default:
			if m.Value = r.raw(); len(m.Value) > MaxValue {
				r.fail("value too long")
			}
			if m.Code == SetRemove {
				decodeDots(r, m)
			}
		}
	}
}

// ref reads an element reference: an id, or the index of an earlier creating mutation of this operation.
func (o *Operation) ref(r *reader, own uint8) (e Element) {
	if r.peekMajor() != majorUint {
		r.fixed(e[:])
		return e
	}
	i := r.uint()
	if i >= uint64(own) {
		r.fail("ref to no earlier mutation")
		return e
	}
	if c := o.Mutations[i].Code; c > CreateRelation && c <= Move {
		r.fail("ref to a mutation that creates nothing")
	}
	return ElementOf(o.ID, uint8(i))
}

func decodeDots(r *reader, m *Mutation) {
	n := r.array()
	if n > uint64(len(r.b)-r.pos)/33 {
		r.fail("truncated")
		return
	}
	m.Dots = make([]Dot, n)
	for i := range m.Dots {
		r.fixed(m.Dots[i][:])
		if i > 0 && bytes.Compare(m.Dots[i-1][:], m.Dots[i][:]) >= 0 {
			r.fail("dots not ascending")
		}
	}
}

func (o *Operation) decodeEdits(r *reader, m *Mutation, runes *uint32) {
	n := r.array()
	if n == 0 || n > uint64(len(r.b)-r.pos)/4 {
		r.fail("no edits, or truncated")
		return
	}
	m.Edits = make([]TextEdit, n)
	var blanks []TextEdit
	for i := range m.Edits {
		e := &m.Edits[i]
		size, code := r.array(), r.uint()
		switch {
		case code == 0 && size == 4:
			e.Insert = true
			e.Left, e.Right = o.anchor(r, *runes), o.anchor(r, *runes)
			e.Text, e.Offset = o.insertedText(r, m, *runes, &blanks), *runes
			e.N = uint32(utf8.RuneCountInString(e.Text))
			*runes += e.N
		case code == 1 && size == 3:
			e.At = o.anchor(r, *runes)
			if e.At.Nil {
				r.fail("deletion without a character")
			}
			if c := r.uint(); c <= MaxBytes {
				e.N = uint32(c)
			}
		default:
			r.fail("unknown text edit")
		}
		if e.N == 0 {
			r.fail("empty text edit, or one too long")
		}
		if r.failure != "" {
			return
		}
	}
	m.Edits = append(m.Edits, blanks...)
}

// anchor reads a character id, or null. A character of this same operation must have been inserted earlier.
func (o *Operation) anchor(r *reader, runes uint32) (a Anchor) {
	switch {
	case r.null():
		a.Nil = true
	case r.peekMajor() == majorUint:
		offset := r.uint()
		if offset >= uint64(runes) {
			r.fail("anchor at a character not yet inserted")
			return a
		}
		a.Op, a.Offset = o.ID, uint32(offset)
	default:
		r.expectArray(2)
		r.fixed(a.Op[:])
		offset := r.uint()
		if offset >= MaxBytes {
			r.fail("no operation inserts so many characters")
			return a
		}
		a.Offset = uint32(offset)
	}
	return a
}
