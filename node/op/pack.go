package op

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"
)

// A pack stores operations in about a third of their size. It is lossless, signatures included, so its producer need
// not be trusted. It begins with packMark, which no operation begins with, and the number of operations. Numbers are
// varints, and differences are zigzag-encoded.
//
// Ids and keys are dictionary-coded. A 0 is followed by the 32 bytes, which enter the dictionary, as does the id of
// each packed operation. Any other k refers to the k-th most recent entry. Each operation consists of:
//
//	body       its length and its bytes. After the CBOR head of a 32- or 33-byte string, the next 32 bytes (if there
//	           are that many) are coded as an id
//	chain      0 and the raw header, coded like the body; or 1, space, device, incarnation and seq, then prev or, if
//	           seq is 1, identity and certificate; or 1+k if the k-th preceding operation is prev and implies these
//	rest       unless the header is raw: the number of deps and each dep, the clock, the schema and the wall clock;
//	           both clocks as differences from the preceding operation
//	signature  64 bytes
const (
	packMark     = 1
	MaxPack      = 1024    // operations
	maxUnpacked  = 1 << 20 // bytes of bodies and deps after unpacking
	tagRawHeader = 0
	tagChain     = 1
)

var errPack = errors.New("op: damaged pack")

// IsPack reports whether b is a pack rather than a single operation.
func IsPack(b []byte) bool { return len(b) > 0 && b[0] == packMark }

// Pack packs at most MaxPack operations. The pack is smallest if parents precede their children.
func Pack(ops []*Operation) []byte {
	p := packer{b: append(make([]byte, 0, packedSize(ops)), packMark), dict: make(map[ID]dictEntry, len(ops)+len(ops)/2)}
	p.uvarint(uint64(len(ops)))
	last, reencoded := &Header{}, []byte(nil)
	for i, o := range ops {
		r := reader{b: o.Bytes}
		r.expectArray(3)
		header := r.bytes()
		p.blob(o.Body)
		h := &o.Header
		if reencoded = AppendHeader(reencoded[:0], h); bytes.Equal(header, reencoded) {
			back := 0
			if k := int(p.dict[h.Prev].op) - 1; k >= 0 && ops[k].precedes(h) {
				back = i - k
			}
			p.header(h, back, last)
		} else {
			p.uvarint(tagRawHeader)
			p.blob(header)
		}
		p.b = append(p.b, o.Bytes[len(o.Bytes)-ed25519.SignatureSize:]...)
		p.remember(o.ID, i+1)
		last = &o.Header
	}
	return p.b
}

// packedSize estimates the size of a pack, generously enough that its buffer rarely grows.
func packedSize(ops []*Operation) int {
	size := 8 * len(ID{}) // the first ids are not in the dictionary
	for _, o := range ops {
		size += len(o.Body) + ed25519.SignatureSize + len(ID{})
	}
	return size
}

// precedes reports whether a header whose prev is o continues o's chain.
func (o *Operation) precedes(h *Header) bool {
	return o.Space == h.Space && o.Device == h.Device && o.Incarnation == h.Incarnation && o.Seq+1 == h.Seq
}

type packer struct {
	b    []byte
	dict map[ID]dictEntry // ids and keys
	n    int32            // dictionary length
}

type dictEntry struct {
	at int32 // position in the dictionary
	op int32 // position in the pack of the operation with this id, from 1; 0 if there is none
}

func (p *packer) uvarint(n uint64) { p.b = binary.AppendUvarint(p.b, n) }

func (p *packer) remember(id ID, op int) {
	p.dict[id] = dictEntry{p.n, int32(op)}
	p.n++
}

func (p *packer) id(id ID) {
	if e, ok := p.dict[id]; ok {
		p.uvarint(uint64(p.n - e.at))
		return
	}
	p.uvarint(0)
	p.b = append(p.b, id[:]...)
	p.remember(id, 0)
}

// blob writes a body or a raw header.
func (p *packer) blob(blob []byte) {
	p.uvarint(uint64(len(blob)))
	for i := 0; i < len(blob); {
		p.b = append(p.b, blob[i])
		if i++; idFollows(blob, i) {
			p.id(ID(blob[i:]))
			i += len(ID{})
		}
	}
}

// idFollows reports whether the bytes at an offset are coded as an id: they follow the CBOR head of a string with the
// length of an id, an element or a dot.
func idFollows(blob []byte, at int) bool {
	return at > 1 && blob[at-2] == majorBytes<<5|24 && (blob[at-1] == 32 || blob[at-1] == 33) && len(blob)-at >= len(ID{})
}

// header writes a header whose prev is back operations earlier in the pack, or is not in the pack if back is 0.
func (p *packer) header(h *Header, back int, last *Header) {
	if p.uvarint(tagChain + uint64(back)); back == 0 {
		p.id(ID(h.Space))
		p.id(ID(h.Device))
		p.uvarint(h.Incarnation)
		if p.uvarint(h.Seq); h.Seq > 1 {
			p.id(h.Prev)
		} else {
			p.id(ID(h.Identity))
			p.b = append(p.b, h.Certificate[:]...)
		}
	}
	p.uvarint(uint64(len(h.Deps)))
	for _, d := range h.Deps {
		p.id(d)
	}
	p.b = binary.AppendVarint(p.b, int64(h.Clock-last.Clock))
	p.uvarint(h.Schema)
	p.b = binary.AppendVarint(p.b, h.WallMS-last.WallMS)
}

// Loose expands the packs in a list of encoded operations and packs. It also returns the number of damaged packs.
func Loose(ops [][]byte) (loose [][]byte, damaged int) {
	if !slices.ContainsFunc(ops, IsPack) {
		return ops, 0
	}
	for _, b := range ops {
		if !IsPack(b) {
			loose = append(loose, b)
			continue
		}
		content, err := Unpack(b)
		if loose = append(loose, content...); err != nil {
			damaged++
		}
	}
	return loose, damaged
}

// Unpack returns the encoded, unverified operations in a pack. For a damaged pack it returns the operations before the
// damage, and an error.
func Unpack(b []byte) (ops [][]byte, err error) {
	if !IsPack(b) {
		return nil, errPack
	}
	u := unpacker{b: b[1:], budget: maxUnpacked}
	count := u.uvarint()
	if count == 0 || count > MaxPack {
		return nil, errPack
	}
	most := min(count, uint64(len(b))/ed25519.SignatureSize)
	u.done, u.dict = make([]unpacked, 0, most), make([]ID, 0, most+most/2)
	var body, header []byte // reused, like u.deps: assemble copies them
	for range count {
		body = u.blob(body)
		h := Header{Format: 1, BodyHash: hashOfBody(body)}
		if chain := u.uvarint(); chain == tagRawHeader {
			header = u.blob(header)
			whole := Operation{}
			whole.decodeHeader(header) // an invalid header is refused later, by Open
			h = whole.Header
		} else {
			u.header(&h, chain-tagChain)
			header = AppendHeader(header[:0], &h)
		}
		signature := u.take(ed25519.SignatureSize)
		if u.failed {
			return ops, errPack
		}
		ops = append(ops, assemble(header, body, signature))
		id := ID(sha256.Sum256(header))
		u.done, u.dict = append(u.done, unpacked{id, h.Space, h.Device, h.Incarnation, h.Seq}), append(u.dict, id)
		u.clock, u.wallMS = h.Clock, h.WallMS
	}
	if len(u.b) > 0 {
		return ops, errPack
	}
	return ops, nil
}

type unpacker struct {
	b      []byte
	budget int // what remains of maxUnpacked
	done   []unpacked
	clock  uint64 // of the last of them, as is wallMS
	wallMS int64
	dict   []ID
	deps   []ID // buffer for the current header
	failed bool
}

// unpacked is what a later operation of the same chain takes from an earlier one.
type unpacked struct {
	id               ID
	space            SpaceID
	device           Key
	incarnation, seq uint64
}

func (u *unpacker) take(n uint64) []byte {
	if n > uint64(len(u.b)) {
		u.failed, u.b = true, nil
		return make([]byte, min(n, ed25519.SignatureSize))
	}
	part := u.b[:n]
	u.b = u.b[n:]
	return part
}

func (u *unpacker) uvarint() uint64 {
	n, used := binary.Uvarint(u.b)
	u.take(uint64(max(used, 0)))
	u.failed = u.failed || used <= 0
	return n
}

func (u *unpacker) signed() int64 {
	n := u.uvarint()
	return int64(n>>1) ^ -int64(n&1)
}

func (u *unpacker) id() (id ID) {
	switch k := u.uvarint(); {
	case k > uint64(len(u.dict)):
		u.failed = true
	case k > 0:
		return u.dict[uint64(len(u.dict))-k]
	default:
		id = ID(u.take(uint64(len(id))))
		u.dict = append(u.dict, id)
	}
	return id
}

// blob reads a body or a raw header into a buffer.
func (u *unpacker) blob(buffer []byte) []byte {
	size := u.uvarint()
	if u.budget -= int(min(size, MaxBytes)); size > min(MaxBytes, 12*uint64(len(u.b))) || u.budget < 0 { // three bytes expand to at most 34
		u.failed = true
		return nil
	}
	blob := slices.Grow(buffer[:0], int(size))[:size]
	for i := 0; i < len(blob) && !u.failed; {
		blob[i] = u.take(1)[0]
		if i++; idFollows(blob, i) {
			id := u.id()
			i += copy(blob[i:], id[:])
		}
	}
	return blob
}

func (u *unpacker) header(h *Header, back uint64) {
	switch {
	case back > uint64(len(u.done)):
		u.failed = true
		return
	case back > 0:
		prev := &u.done[uint64(len(u.done))-back]
		h.Space, h.Device, h.Incarnation, h.Seq, h.Prev = prev.space, prev.device, prev.incarnation, prev.seq+1, prev.id
	default:
		h.Space, h.Device, h.Incarnation, h.Seq = SpaceID(u.id()), Key(u.id()), u.uvarint(), u.uvarint()
		if h.Seq > 1 {
			h.Prev = u.id()
		} else {
			h.Identity, h.Certificate = Key(u.id()), [64]byte(u.take(64))
		}
	}
	n := u.uvarint()
	if u.budget -= len(ID{}) * int(min(n, MaxDeps)); n > MaxDeps || u.budget < 0 {
		u.failed = true
		return
	}
	u.deps = u.deps[:0]
	for range n {
		u.deps = append(u.deps, u.id())
	}
	h.Deps = u.deps
	h.Clock = u.clock + uint64(u.signed())
	h.Schema = u.uvarint()
	h.WallMS = u.wallMS + u.signed()
}
