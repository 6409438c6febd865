package model

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Under charter version 3 a body may be an array of a skeleton and payloads, as docs/lgos/erasure.md describes. The model
// writes the payloads into the skeleton's holes, and then reads the result as any other body.

const (
	maxPayloads = 255
	saltBytes   = 16
	stubGrowth  = 20 // bytes that each payload adds to an operation's size, for MaxOperationBytes
	argsHoleKey = 3

	majorUint, majorBytes, majorArray, majorMap = 0, 2, 4, 5
)

// Payload is a payload in one copy of an operation.
type Payload struct {
	Bytes []byte // its salt and data; nil if the copy lacks it
	stub  payloadStub
}

// payloadStub stands for a payload in a copy that lacks it.
type payloadStub struct {
	_    struct{} `cbor:",toarray"`
	Size uint64
	Hash []byte
}

func majorOf(raw []byte) byte {
	if len(raw) == 0 {
		return 0xff
	}
	return raw[0] >> 5
}

// SplitBody returns the skeleton and the payloads of a body. A body of any other form is its own skeleton.
func SplitBody(body []byte) (skeleton []byte, payloads []Payload) {
	var items []cbor.RawMessage
	if majorOf(body) != majorArray || decode.IsCanonical(body) != nil || cbor.Unmarshal(body, &items) != nil {
		return body, nil
	}
	if len(items) < 2 || len(items) > 1+maxPayloads || majorOf(items[0]) != majorBytes {
		return body, nil
	}
	for _, item := range items[1:] {
		p, ok := decodePayload(item)
		if !ok {
			return body, nil
		}
		payloads = append(payloads, p)
	}
	_ = cbor.Unmarshal(items[0], &skeleton)
	return skeleton, payloads
}

func decodePayload(item cbor.RawMessage) (p Payload, ok bool) {
	if majorOf(item) == majorBytes {
		_ = cbor.Unmarshal(item, &p.Bytes)
		hash := sha256.Sum256(p.Bytes)
		p.stub = payloadStub{Size: uint64(len(p.Bytes)), Hash: hash[:]}
	} else if cbor.Unmarshal(item, &p.stub) != nil || !bytes.Equal(decode.Encode(p.stub), item) {
		return p, false
	}
	return p, saltBytes < p.stub.Size && p.stub.Size <= MaxOperationBytes && len(p.stub.Hash) == sha256.Size
}

// hashOfBody returns the hash that the header of a body must have.
func hashOfBody(body []byte) decode.Key {
	skeleton, payloads := SplitBody(body)
	if payloads == nil {
		return sha256.Sum256(body)
	}
	items := []any{skeleton}
	for _, p := range payloads {
		items = append(items, p.stub)
	}
	return sha256.Sum256(decode.Encode(items))
}

// wholeSize returns the size that an encoded operation has with all its payloads.
func wholeSize(raw, body []byte) int {
	skeleton, payloads := SplitBody(body)
	if payloads == nil {
		return len(raw)
	}
	encoded := func(n int) int { return len(decode.AppendCBORHead(nil, majorBytes, uint64(n))) + n }
	whole := len(decode.AppendCBORHead(nil, majorArray, uint64(1+len(payloads)))) + encoded(len(skeleton))
	for _, p := range payloads {
		whole += encoded(int(p.stub.Size))
	}
	return len(raw) - encoded(len(body)) + encoded(whole)
}

// Is reports whether some bytes are an intact copy of an operation, whichever payloads they lack.
func (o *Operation) Is(raw []byte) bool {
	if bytes.Equal(o.Bytes, raw) {
		return true
	}
	const signatureBytes = 64
	if o.Payloads == nil || !bytes.HasSuffix(raw, o.Bytes[max(0, len(o.Bytes)-signatureBytes):]) {
		return false
	}
	var parts [][]byte
	if cbor.Unmarshal(raw, &parts) != nil || len(parts) != 3 || !bytes.Equal(raw, decode.Encode(parts)) {
		return false
	}
	return sha256.Sum256(parts[0]) == o.ID && hashOfBody(parts[1]) == decode.ToKey(o.Header.BodyHash)
}

// Hole says where a payload belongs.
type Hole struct {
	Mutation  int // -1 for the arguments
	Offset, N int // of its characters in the operation; N is 0 for a register or the arguments
}

// filler writes payloads into the holes of one skeleton.
type filler struct {
	payloads []Payload
	holes    []Hole
	runes    int // inserted so far
	failed   bool
}

// fillSkeleton returns the body that a skeleton and its decrypted payloads stand for, or nil if the holes are malformed.
func (b *History) fillSkeleton(skeleton []byte, payloads []Payload) (filled []byte, holes []Hole) {
	if payloads == nil {
		return skeleton, nil
	}
	var fields map[uint64]cbor.RawMessage
	if majorOf(skeleton) != majorMap || decode.IsCanonical(skeleton) != nil || b.CBOR.Unmarshal(decode.NumberedFields(skeleton), &fields) != nil {
		return nil, nil
	}
	f := filler{payloads: payloads}
	mutations := itemsOf(fields[1])
	for i := range mutations {
		mutations[i] = f.mutation(i, mutations[i])
	}
	if len(mutations) > 0 {
		fields[1] = decode.Encode(mutations)
	}
	var kind string
	_ = b.CBOR.Unmarshal(fields[0], &kind)
	if fields[argsHoleKey] != nil && b.Vocabulary.Kinds[kind].Sealable {
		fields[2] = f.take(Hole{Mutation: -1})
		if !isItem(fields[2], decode.MaxDepth-1) {
			delete(fields, 2)
		}
		delete(fields, argsHoleKey)
	}
	if f.failed {
		return nil, nil
	}
	return decode.Encode(fields), f.holes
}

// itemsOf returns the items of a canonical array, and none of anything else.
func itemsOf(raw cbor.RawMessage) (items []cbor.RawMessage) {
	if majorOf(raw) == majorArray {
		_ = cbor.Unmarshal(raw, &items)
	}
	return items
}

func isItem(raw []byte, depth int) bool {
	n, err := decode.CanonicalItemLen(raw, depth)
	return err == nil && n == len(raw)
}

// take returns the data for the next hole, or nil if the copy lacks it.
func (f *filler) take(h Hole) []byte {
	if len(f.holes) == len(f.payloads) {
		f.failed = true
		return nil
	}
	p := f.payloads[len(f.holes)]
	f.holes = append(f.holes, h)
	f.failed = f.failed || uint64(h.N) > p.stub.Size-saltBytes
	return p.Bytes[min(saltBytes, len(p.Bytes)):]
}

func (f *filler) mutation(index int, raw cbor.RawMessage) cbor.RawMessage {
	parts := itemsOf(raw)
	switch {
	case len(parts) == 3 && parts[0][0] == SetRegister:
		value := f.take(Hole{Mutation: index})
		isCompound := majorBytes <= majorOf(value) && majorOf(value) <= majorMap
		if !isCompound || len(value) > MaxValueBytes || !isItem(value, decode.MaxDepth-3) {
			value = decode.Encode("")
		}
		return decode.Encode(append(parts, value))
	case len(parts) == 4 && parts[0][0] == EditText && len(itemsOf(parts[3])) > 0:
		edits := itemsOf(parts[3])
		for i := range edits {
			var blanks []cbor.RawMessage
			filled := f.edit(index, edits[i], &blanks)
			edits = append(edits, blanks...)
			edits[i] = filled
		}
		parts[3] = decode.Encode(edits)
		return decode.Encode(parts)
	}
	return raw
}

// edit joins the parts of an insertion. A blank is spaces, and appends their deletion to blanks.
func (f *filler) edit(mutation int, raw cbor.RawMessage, blanks *[]cbor.RawMessage) cbor.RawMessage {
	edit := itemsOf(raw)
	if len(edit) != 4 || edit[0][0] != 0 {
		return raw
	}
	parts := itemsOf(edit[3])
	if majorOf(edit[3]) != majorArray {
		parts = edit[3:]
		f.failed = f.failed || majorOf(edit[3]) == majorUint
	}
	var text strings.Builder
	for _, part := range parts {
		run := f.run(mutation, part, blanks)
		text.WriteString(run)
		f.runes += utf8.RuneCountInString(run)
	}
	return decode.Encode([]any{0, edit[1], edit[2], text.String()})
}

func (f *filler) run(mutation int, part cbor.RawMessage, blanks *[]cbor.RawMessage) (run string) {
	const majorText = 3
	var n uint16
	switch {
	case majorOf(part) == majorText:
		_ = cbor.Unmarshal(part, &run)
		return run
	case majorOf(part) != majorUint || cbor.Unmarshal(part, &n) != nil || n == 0:
		f.failed = true
		return ""
	}
	data := f.take(Hole{mutation, f.runes, int(n)})
	if f.failed || utf8.Valid(data) && utf8.RuneCount(data) == int(n) {
		return string(data)
	}
	*blanks = append(*blanks, decode.Encode([]any{1, f.runes, n}))
	return strings.Repeat(" ", int(n))
}

// DecryptedPayloads returns the payloads of a copy of a sealed operation in plaintext. One that the key does not open is missing.
func (o *Operation) DecryptedPayloads(payloads []Payload) []Payload {
	gcm, plain := o.Sealed.Epoch.aead(), slices.Clone(payloads)
	for i, p := range payloads {
		if p.Bytes != nil {
			salt := slices.Clone(p.Bytes[:saltBytes])
			plain[i].Bytes, _ = gcm.Open(salt, p.Bytes[:gcm.NonceSize()], p.Bytes[saltBytes:], slices.Concat([]byte("lgos-payload-1"), o.Sealed.Nonce))
		}
	}
	return plain
}
