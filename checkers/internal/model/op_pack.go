package model

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Operations travel and are kept in packs too: what a pack has in common is told once, and what can be worked out is not told. A pack
// begins with PackMarker, where an operation begins an array.

const (
	PackMarker = 1
	maxPack    = 1 << 20
)

// openedPack are the operations of a pack that was read.
type openedPack struct {
	raw []byte
	ops [][]byte
}

// recentPacks is how many of them are kept: who sends one and who gets it are both looked at.
const recentPacks = 32

// PushedOps goes through the operations of a push, of which some are in packs.
func (b *History) PushedOps(ops iter.Seq[[]byte]) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for raw := range ops {
			if len(raw) == 0 || raw[0] != PackMarker {
				if !yield(raw) {
					return
				}
				continue
			}
			i := slices.IndexFunc(b.packs, func(p openedPack) bool { return len(p.raw) == len(raw) && &p.raw[0] == &raw[0] })
			if i < 0 {
				p := openedPack{raw: raw}
				b.PackReader.Read(raw, func(o []byte) bool { p.ops = append(p.ops, b.copyOf(b.PackReader.id(), o)); return true })
				b.packs = append(b.packs[max(0, len(b.packs)-recentPacks+1):], p)
				i = len(b.packs) - 1
			}
			for _, o := range b.packs[i].ops {
				if !yield(o) {
					return
				}
			}
		}
	}
}

// copyOf gives bytes to keep: the book's own, where it has the same under this id.
func (b *History) copyOf(id decode.Key, raw []byte) []byte {
	if o := b.Ops[id]; o != nil && bytes.Equal(o.Bytes, raw) {
		return o.Bytes
	}
	return bytes.Clone(raw)
}

// Unpack goes through operations, of which some are in packs. What is damaged, or longer than any honest pack, ends one.
func Unpack(raw []byte, yield func(raw []byte) bool) bool {
	if len(raw) == 0 || raw[0] != PackMarker {
		return yield(raw)
	}
	return new(pack).Read(raw, func(o []byte) bool { return yield(bytes.Clone(o)) })
}

// Read goes through the operations of a pack. The bytes of each are overwritten by the next.
func (p *pack) Read(raw []byte, yield func(raw []byte) bool) bool {
	p.rest, p.left, p.bad = raw[1:], maxPack, false
	p.told, p.ids, p.heads = p.told[:0], p.ids[:0], p.heads[:0]
	for n := p.number(); n > 0; n-- {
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

// pack is one that is read.
type pack struct {
	rest  []byte
	left  uint64       // bytes of bodies and deps that it may still have
	told  []decode.Key // ids and keys, in the order in which they were told
	ids   []decode.Key // of the operations before this one, and their headers
	heads []header
	bad   bool

	body, head, whole []byte     // of the last operation
	hash              decode.Key // of that body
	deps              [][]byte
}

// id is that of the last operation.
func (p *pack) id() decode.Key { return p.ids[len(p.ids)-1] }

func (p *pack) take(n uint64) []byte {
	if n > uint64(len(p.rest)) {
		p.bad, p.rest = true, nil
		return nil
	}
	b := p.rest[:n:n]
	p.rest = p.rest[n:]
	return b
}

func (p *pack) number() uint64 {
	n, used := binary.Uvarint(p.rest)
	if used <= 0 {
		p.bad = true
		return 0
	}
	p.take(uint64(used))
	return n
}

// difference is a number that may be less than zero.
func (p *pack) difference() int64 {
	n := p.number()
	if n&1 == 1 {
		return ^int64(n >> 1)
	}
	return int64(n >> 1)
}

// name reads an id or a key: 0 and its bytes, or how long ago it was told.
func (p *pack) name() []byte {
	ago := p.number()
	if ago > uint64(len(p.told)) {
		p.bad = true
		return nil
	}
	if ago > 0 {
		return p.told[uint64(len(p.told))-ago][:]
	}
	b := p.take(32)
	p.told = append(p.told, decode.ToKey(b))
	return b
}

// text reads a body, or a header that is told whole: behind what may begin a byte string of 32 or 33 bytes there is a name.
func (p *pack) text(b []byte) []byte {
	size := p.number()
	if size > min(MaxOperationBytes, p.left) {
		p.bad = true
	}
	b = b[:0]
	for p.left -= min(size, p.left); !p.bad && uint64(len(b)) < size; {
		n := uint64(1)
		if len(b) == 0 || b[len(b)-1] != 0x58 { // no name comes before the next such byte
			n = size - uint64(len(b))
			if i := bytes.IndexByte(p.rest, 0x58); i >= 0 {
				n = min(n, uint64(i+1))
			}
		}
		b = append(b, p.take(n)...)
		if n := len(b); n > 1 && b[n-2] == 0x58 && (b[n-1] == 32 || b[n-1] == 33) && uint64(n)+32 <= size {
			b = append(b, p.name()...)
		}
	}
	return b
}

// next reads one operation.
func (p *pack) next() []byte {
	p.body = p.text(p.body)
	p.hash = sha256.Sum256(p.body)
	if chain := p.number(); chain == 0 {
		p.head = p.text(p.head)
		h := header{}
		_ = decode.NewDecMode(16, MaxOperationBytes).Unmarshal(decode.NumberedFields(p.head), &h) // what it cannot read it leaves out, and nodes do not read
		p.heads = append(p.heads, h)
	} else {
		p.head = p.header(chain - 1)
	}
	signature := p.take(64)
	p.ids = append(p.ids, sha256.Sum256(p.head))
	p.told = append(p.told, p.id())
	p.whole = append(p.whole[:0], 0x83)
	for _, part := range [][]byte{p.head, p.body, signature} {
		p.whole = append(decode.AppendCBORHead(p.whole, 2, uint64(len(part))), part...)
	}
	return p.whole
}

// header reads the header of an operation whose prev is so many before, or elsewhere if that is 0, and writes it as it was signed.
func (p *pack) header(back uint64) []byte {
	h, last := header{Format: 1, BodyHash: p.hash[:], Deps: p.deps[:0]}, header{}
	if len(p.heads) > 0 {
		last = p.heads[len(p.heads)-1]
	}
	switch {
	case back > uint64(len(p.heads)):
		p.bad = true
	case back > 0:
		at := uint64(len(p.heads)) - back
		prev := &p.heads[at]
		h.Space, h.Device, h.Incarnation, h.Seq, h.Prev = prev.Space, prev.Device, prev.Incarnation, prev.Seq+1, p.ids[at][:]
	default:
		h.Space, h.Device, h.Incarnation, h.Seq = p.name(), p.name(), p.number(), p.number()
		if h.Seq > 1 {
			h.Prev = p.name()
		} else {
			h.Identity, h.Certificate = p.name(), p.take(64)
		}
	}
	n := p.number()
	if n > min(MaxDeps, p.left/32) {
		p.bad = true
		return nil
	}
	p.left -= 32 * n
	for range n {
		h.Deps = append(h.Deps, p.name())
	}
	h.Clock = last.Clock + uint64(p.difference())
	h.Schema = p.number()
	h.Wall = last.Wall + p.difference()
	p.heads, p.deps = append(p.heads, h), h.Deps
	return h.encode(p.head)
}

// encode writes a header as it is signed, over what b holds.
func (h *header) encode(b []byte) []byte {
	fields, b := byte(0), append(b[:0], 0)
	number := func(field byte, major byte, n uint64) {
		fields++
		b = decode.AppendCBORHead(append(b, field), major, n)
	}
	bytes := func(field byte, v []byte) {
		if v != nil {
			number(field, 2, uint64(len(v)))
			b = append(b, v...)
		}
	}
	number(0, 0, h.Format)
	bytes(1, h.Space)
	bytes(2, h.Device)
	number(3, 0, h.Incarnation)
	number(4, 0, h.Seq)
	bytes(5, h.Prev)
	if len(h.Deps) > 0 {
		number(6, 4, uint64(len(h.Deps)))
		for _, d := range h.Deps {
			b = append(decode.AppendCBORHead(b, 2, uint64(len(d))), d...)
		}
	}
	number(7, 0, h.Clock)
	number(8, 0, h.Schema)
	if h.Wall < 0 {
		number(9, 1, uint64(^h.Wall))
	} else {
		number(9, 0, uint64(h.Wall))
	}
	bytes(10, h.BodyHash)
	bytes(11, h.Identity)
	bytes(12, h.Certificate)
	b[0] = 5<<5 | fields
	return b
}
