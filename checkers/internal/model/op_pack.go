package model

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Operations are also sent and stored in packs, which encode shared ids and keys once and omit what can be derived. A
// pack starts with PackMarker, whereas a single operation starts with a CBOR array.

const (
	PackMarker = 1
	maxPack    = 1 << 20
)

// openedPack is a pack with its decoded operations.
type openedPack struct {
	raw []byte
	ops [][]byte
}

// recentPacks is how many decoded packs are cached, since checkers see each at both its sender and its receiver.
const recentPacks = 32

// PushedOps iterates over the operations of a push, expanding packs.
func (b *History) PushedOps(ops iter.Seq[[]byte]) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for raw := range ops {
			if len(raw) == 0 || raw[0] != PackMarker {
				if !yield(raw) {
					return
				}
				continue
			}
			for _, o := range b.OpsOfPack(raw) {
				if !yield(o) {
					return
				}
			}
		}
	}
}

// OpsOfPack returns the operations of a pack. The result must not be modified.
func (b *History) OpsOfPack(raw []byte) [][]byte {
	i := slices.IndexFunc(b.packs, func(p openedPack) bool { return len(p.raw) == len(raw) && &p.raw[0] == &raw[0] })
	if i < 0 {
		p := openedPack{raw: raw}
		b.PackReader.Read(raw, func(o []byte) bool {
			p.ops = append(p.ops, b.retain(b.PackReader.id(), o))
			return true
		})
		b.packs = append(b.packs[max(0, len(b.packs)-recentPacks+1):], p)
		i = len(b.packs) - 1
	}
	return b.packs[i].ops
}

// retain returns bytes that the caller may keep: the history's own if it has the same under this id, or else a copy.
func (b *History) retain(id decode.Key, raw []byte) []byte {
	if o := b.Ops[id]; o != nil && bytes.Equal(o.Bytes, raw) {
		return o.Bytes
	}
	return bytes.Clone(raw)
}

// Unpack yields a single operation, or each operation of a pack. It stops where a pack is damaged or longer than any
// honest one.
func Unpack(raw []byte, yield func(raw []byte) bool) bool {
	if len(raw) == 0 || raw[0] != PackMarker {
		return yield(raw)
	}
	return new(packReader).Read(raw, func(o []byte) bool { return yield(bytes.Clone(o)) })
}

// Read yields the operations of a pack. The bytes of each are overwritten by the next.
func (p *packReader) Read(raw []byte, yield func(raw []byte) bool) bool {
	p.rest, p.budget, p.bad = raw[1:], maxPack, false
	p.names, p.ids, p.headers = p.names[:0], p.ids[:0], p.headers[:0]
	for n := p.uvarint(); n > 0; n-- {
		o := p.next()
		if p.bad {
			return true
		}
		if !yield(o) {
			return false
		}
	}
	return true
}

// packReader decodes packs, reusing its buffers.
type packReader struct {
	rest    []byte
	budget  uint64       // bytes of bodies and deps that the pack may still expand to
	names   []decode.Key // ids and keys, in the order of their first appearance
	ids     []decode.Key // of the operations read so far, as are the headers
	headers []header
	bad     bool

	body, head, whole []byte     // of the last operation
	hash              decode.Key // of that body
	deps              [][]byte
}

// id returns the id of the last operation read.
func (p *packReader) id() decode.Key { return p.ids[len(p.ids)-1] }

func (p *packReader) take(n uint64) []byte {
	if n > uint64(len(p.rest)) {
		p.bad, p.rest = true, nil
		return nil
	}
	b := p.rest[:n:n]
	p.rest = p.rest[n:]
	return b
}

func (p *packReader) uvarint() uint64 {
	n, used := binary.Uvarint(p.rest)
	if used <= 0 {
		p.bad = true
		return 0
	}
	p.take(uint64(used))
	return n
}

// delta reads a signed number in zigzag encoding.
func (p *packReader) delta() int64 {
	n := p.uvarint()
	if n&1 == 1 {
		return ^int64(n >> 1)
	}
	return int64(n >> 1)
}

// readName reads an id or a key: 0 and its bytes, or its distance back in names.
func (p *packReader) readName() []byte {
	distance := p.uvarint()
	if distance > uint64(len(p.names)) {
		p.bad = true
		return nil
	}
	if distance > 0 {
		return p.names[uint64(len(p.names))-distance][:]
	}
	b := p.take(32)
	p.names = append(p.names, decode.ToKey(b))
	return b
}

// readBytes reads a body, or a header that is given in full. Any two bytes that could start a CBOR byte string of 32 or
// 33 bytes are followed by a name.
func (p *packReader) readBytes(b []byte) []byte {
	size := p.uvarint()
	if size > min(MaxOperationBytes, p.budget) {
		p.bad = true
	}
	b = b[:0]
	for p.budget -= min(size, p.budget); !p.bad && uint64(len(b)) < size; {
		n := uint64(1)
		if len(b) == 0 || b[len(b)-1] != 0x58 { // no name can start before the next 0x58
			n = size - uint64(len(b))
			if i := bytes.IndexByte(p.rest, 0x58); i >= 0 {
				n = min(n, uint64(i+1))
			}
		}
		b = append(b, p.take(n)...)
		if n := len(b); n > 1 && b[n-2] == 0x58 && (b[n-1] == 32 || b[n-1] == 33) && uint64(n)+32 <= size {
			b = append(b, p.readName()...)
		}
	}
	return b
}

// next reads one operation.
func (p *packReader) next() []byte {
	p.body = p.readBytes(p.body)
	p.hash = hashOfBody(p.body)
	if chain := p.uvarint(); chain == 0 {
		p.head = p.readBytes(p.head)
		h := header{}
		// Fields that cannot be decoded stay zero; nodes do not read them either.
		_ = decode.NewDecMode(16, MaxOperationBytes).Unmarshal(decode.NumberedFields(p.head), &h)
		p.headers = append(p.headers, h)
	} else {
		p.head = p.header(chain - 1)
	}
	signature := p.take(64)
	p.ids = append(p.ids, sha256.Sum256(p.head))
	p.names = append(p.names, p.id())
	p.whole = append(p.whole[:0], 0x83)
	for _, part := range [][]byte{p.head, p.body, signature} {
		p.whole = append(decode.AppendCBORHead(p.whole, 2, uint64(len(part))), part...)
	}
	return p.whole
}

// header reads a header whose prev is back operations earlier in the pack, or outside it if back is 0, and returns it
// as it was signed.
func (p *packReader) header(back uint64) []byte {
	h, last := header{Format: 1, BodyHash: p.hash[:], Deps: p.deps[:0]}, header{}
	if len(p.headers) > 0 {
		last = p.headers[len(p.headers)-1]
	}
	switch {
	case back > uint64(len(p.headers)):
		p.bad = true
	case back > 0:
		at := uint64(len(p.headers)) - back
		prev := &p.headers[at]
		h.Space, h.Device, h.Incarnation, h.Seq, h.Prev = prev.Space, prev.Device, prev.Incarnation, prev.Seq+1, p.ids[at][:]
	default:
		h.Space, h.Device, h.Incarnation, h.Seq = p.readName(), p.readName(), p.uvarint(), p.uvarint()
		if h.Seq > 1 {
			h.Prev = p.readName()
		} else {
			h.Identity, h.Certificate = p.readName(), p.take(64)
		}
	}
	n := p.uvarint()
	if n > min(MaxDeps, p.budget/32) {
		p.bad = true
		return nil
	}
	p.budget -= 32 * n
	for range n {
		h.Deps = append(h.Deps, p.readName())
	}
	h.Clock = last.Clock + uint64(p.delta())
	h.Schema = p.uvarint()
	h.Wall = last.Wall + p.delta()
	p.headers, p.deps = append(p.headers, h), h.Deps
	return h.encode(p.head)
}

// encode overwrites b with the header as it is signed.
func (h *header) encode(b []byte) []byte {
	fields, b := byte(0), append(b[:0], 0)
	field := func(key byte, major byte, n uint64) {
		fields++
		b = decode.AppendCBORHead(append(b, key), major, n)
	}
	bytes := func(key byte, v []byte) {
		if v != nil {
			field(key, 2, uint64(len(v)))
			b = append(b, v...)
		}
	}
	field(0, 0, h.Format)
	bytes(1, h.Space)
	bytes(2, h.Device)
	field(3, 0, h.Incarnation)
	field(4, 0, h.Seq)
	bytes(5, h.Prev)
	if len(h.Deps) > 0 {
		field(6, 4, uint64(len(h.Deps)))
		for _, d := range h.Deps {
			b = append(decode.AppendCBORHead(b, 2, uint64(len(d))), d...)
		}
	}
	field(7, 0, h.Clock)
	field(8, 0, h.Schema)
	if h.Wall < 0 {
		field(9, 1, uint64(^h.Wall))
	} else {
		field(9, 0, uint64(h.Wall))
	}
	bytes(10, h.BodyHash)
	bytes(11, h.Identity)
	bytes(12, h.Certificate)
	b[0] = 5<<5 | fields
	return b
}
