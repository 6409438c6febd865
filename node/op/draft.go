package op

import (
	"crypto/ed25519"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Draft is the body of an operation that is not yet signed. Elements from Own, and anchors with a zero operation, refer
// to the draft's own mutations and characters.
type Draft struct {
	Kind      string
	Mutations []Mutation      // only Code and the fields that it uses; Index and Offset are ignored
	Args      cbor.RawMessage // canonical; nil if none
	About     []ID            // operations that Args refers to
	Enclosure Enclosure       // may be nil
	Payloads  [][]byte        // those that Detached has made or, beside a box, their encryptions

	skeleton []byte // see Detached
}

// Enclosure is data outside an operation that reaches its author's disk in the same commit, or not at all.
type Enclosure interface {
	// Records returns the records for an operation that has just been signed.
	Records(ID) []step.Record
	// Saved is called once they are committed, and the operation is applied.
	Saved(ID)
}

// Named returns the operations that the draft refers to and therefore depends on, ascending.
func (d *Draft) Named() []ID {
	named := slices.Clone(d.About)
	for i := range d.Mutations {
		m := &d.Mutations[i]
		for _, e := range [...]Element{m.Element, m.From, m.To} {
			named = append(named, e.Op())
		}
		for _, dot := range m.Dots {
			named = append(named, dot.Op())
		}
		for _, e := range m.Edits {
			named = append(named, e.Left.Op, e.Right.Op, e.At.Op)
		}
	}
	slices.SortFunc(named, ID.Compare)
	named = slices.Compact(named)
	return slices.DeleteFunc(named, ID.IsZero)
}

// Schema returns the schema of the draft's kind, or 0 if the kind is unknown.
func (d *Draft) Schema() uint64 {
	s, _ := SchemaOf(d.Kind)
	return s
}

// Add appends a mutation and returns the element that it creates, if it creates one.
func (d *Draft) Add(m Mutation) Element {
	d.Mutations = append(d.Mutations, m)
	return Own(uint8(len(d.Mutations) - 1))
}

// InlineBody returns the canonical encoding that the draft has without payloads.
func (d *Draft) InlineBody() []byte {
	n := uint64(1)
	if len(d.Mutations) > 0 {
		n++
	}
	if d.Args != nil {
		n++
	}
	b := appendText(append(appendHead(nil, majorMap, n), 0), d.Kind)
	if len(d.Mutations) > 0 {
		b = appendHead(append(b, 1), majorArray, uint64(len(d.Mutations)))
		for i := range d.Mutations {
			b = appendMutation(b, &d.Mutations[i])
		}
	}
	if d.Args != nil {
		b = append(append(b, 2), d.Args...)
	}
	return b
}

func appendMutation(b []byte, m *Mutation) []byte {
	head := func(n uint64) []byte { return append(appendHead(b, majorArray, n), byte(m.Code)) }
	switch m.Code {
	case CreateNode:
		return appendText(head(2), m.Type)
	case CreateRelation:
		return appendRef(appendRef(appendText(head(4), m.Type), m.From), m.To)
	case Delete:
		return appendRef(head(2), m.Element)
	case Register, SetAdd, Metadata:
		return append(appendText(appendRef(head(4), m.Element), m.Prop), m.Value...)
	case SetRemove:
		return appendDots(append(appendText(appendRef(head(5), m.Element), m.Prop), m.Value...), m.Dots)
	case CounterAdd:
		return appendInt(appendText(appendRef(head(4), m.Element), m.Prop), m.Delta)
	case Text:
		return appendTextMutation(b, m, appendText)
	case Move:
		return appendRef(appendRef(appendRef(head(4), m.Element), m.From), m.To)
	}
	return appendSchema2(b, m)
}

func appendTextMutation(b []byte, m *Mutation, appendInserted func([]byte, string) []byte) []byte {
	b = appendText(appendRef(append(b, majorArray<<5|4, byte(Text)), m.Element), m.Prop)
	b = appendHead(b, majorArray, uint64(len(m.Edits)))
	for i := range m.Edits {
		if e := &m.Edits[i]; e.Insert {
			b = appendAnchor(appendAnchor(append(b, majorArray<<5|4, 0), e.Left), e.Right)
			b = appendInserted(b, e.Text)
		} else {
			b = appendHead(appendAnchor(append(b, majorArray<<5|3, 1), e.At), majorUint, uint64(e.N))
		}
	}
	return b
}

func appendDots(b []byte, dots []Dot) []byte {
	b = appendHead(b, majorArray, uint64(len(dots)))
	for i := range dots {
		b = appendBytes(b, dots[i][:])
	}
	return b
}

func appendRef(b []byte, e Element) []byte {
	if e.Op().IsZero() {
		return appendHead(b, majorUint, uint64(e.Index()))
	}
	return appendBytes(b, e[:])
}

func appendAnchor(b []byte, a Anchor) []byte {
	switch {
	case a.Nil:
		return append(b, majorSimple<<5|simpleNull)
	case a.Op.IsZero():
		return appendHead(b, majorUint, uint64(a.Offset))
	}
	return appendHead(appendBytes(append(b, majorArray<<5|2), a.Op[:]), majorUint, uint64(a.Offset))
}

// Sign fills in the header's body hash and returns the signed, encoded operation. It validates nothing, so that
// Byzantine nodes can use it too.
func Sign(h Header, body []byte, device ed25519.PrivateKey) []byte {
	return signWith(StandardEd25519{}, h, body, device)
}

func signWith(e Ed25519, h Header, body []byte, device ed25519.PrivateKey) []byte {
	h.BodyHash = hashOfBody(body)
	return sealWith(e, AppendHeader(nil, &h), body, device)
}

// Seal signs an encoded header and assembles the encoded operation.
func Seal(header, body []byte, device ed25519.PrivateKey) []byte {
	return sealWith(StandardEd25519{}, header, body, device)
}

func sealWith(e Ed25519, header, body []byte, device ed25519.PrivateKey) []byte {
	return assemble(header, body, e.Sign(device, append([]byte(signPrefix), header...)))
}

func assemble(header, body, signature []byte) []byte {
	b := make([]byte, 0, len(header)+len(body)+len(signature)+16)
	b = appendBytes(append(b, majorArray<<5|3), header)
	return appendBytes(appendBytes(b, body), signature)
}

// AppendHeader appends the canonical encoding of a header. Prev is present iff Seq > 1, Identity and Certificate iff
// Seq is 1, and Deps iff there are any.
func AppendHeader(b []byte, h *Header) []byte {
	n := uint64(9)
	if h.Seq > 1 {
		n++
	}
	if len(h.Deps) > 0 {
		n++
	}
	if h.Seq == 1 {
		n += 2
	}
	b = appendHead(b, majorMap, n)
	b = appendHead(append(b, 0), majorUint, h.Format)
	b = appendBytes(append(b, 1), h.Space[:])
	b = appendBytes(append(b, 2), h.Device[:])
	b = appendHead(append(b, 3), majorUint, h.Incarnation)
	b = appendHead(append(b, 4), majorUint, h.Seq)
	if h.Seq > 1 {
		b = appendBytes(append(b, 5), h.Prev[:])
	}
	if len(h.Deps) > 0 {
		b = appendHead(append(b, 6), majorArray, uint64(len(h.Deps)))
		for i := range h.Deps {
			b = appendBytes(b, h.Deps[i][:])
		}
	}
	b = appendHead(append(b, 7), majorUint, h.Clock)
	b = appendHead(append(b, 8), majorUint, h.Schema)
	b = appendInt(append(b, 9), h.WallMS)
	b = appendBytes(append(b, 10), h.BodyHash[:])
	if h.Seq == 1 {
		b = appendBytes(append(b, 11), h.Identity[:])
		b = appendBytes(append(b, 12), h.Certificate[:])
	}
	return b
}

// Certify returns a certificate that authorizes a device to act for an identity.
func Certify(identity ed25519.PrivateKey, device Key) (certificate [64]byte) {
	copy(certificate[:], ed25519.Sign(identity, certificateMessage(device)))
	return certificate
}

// KeyOf returns the public key of a private key.
func KeyOf(private ed25519.PrivateKey) Key { return Key(private[32:]) }

// Genesis returns the encoded first operation of a space. args are the canonical arguments of a space.create, which
// list the founders and their roles. The identity must be among the owners.
func Genesis(args []byte, identity, device ed25519.PrivateKey, incarnation uint64, wallMS int64) []byte {
	d := Draft{Kind: SpaceCreate, Args: args}
	return Sign(Header{
		Format: 1, Space: SpaceOf(args), Device: KeyOf(device), Incarnation: incarnation, Seq: 1, Clock: 1, Schema: 1,
		WallMS: wallMS, Identity: KeyOf(identity), Certificate: Certify(identity, KeyOf(device)),
	}, d.Body(), device)
}
