package op

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"encoding/binary"
	"hash/maphash"
	"maps"
	"slices"
	"sync"
	"unsafe"
	"weak"
)

// Store opens bytes once for all who share it: a bounded table from whole bytes to the operation, or to the refusal. It
// answers for bytes in hand, never for an id, and keeps nothing that a secret went into.
//
// The table has two generations. What is asked for moves to the young one; when that has its share of the bound, it
// becomes the old one and the former old one is dropped. So the bound holds, whatever comes in, and what is in use stays.
// Refusals have generations of their own, an eighth of the bound, so that a flood of rubbish drops no operation.
type Store struct {
	mu      sync.Mutex
	seed    maphash.Seed
	good    generations
	bad     generations
	packs   generations
	known   certificates
	serials uint32
	over    *Store // looked into before anything is opened, and never filled; nil for most
}

type generations struct {
	young, old map[uint64]*opened
	bytes      int // of the young one
	bound      int // of each
}

// opened is one run of bytes and its verdict; or the serials of operations, and the pack of them.
type opened struct {
	bytes   []byte
	op      *Operation
	refusal *Refusal
	pack    weakBytes
	next    *opened // another with the same fast hash
}

// weakBytes are bytes for as long as somebody else keeps them.
type weakBytes struct {
	first weak.Pointer[byte]
	n     int
}

// Memory that an entry takes besides its bytes: a few of those can stand for many times as much.
const (
	bookkeeping   = 512
	mutationBytes = int(unsafe.Sizeof(Mutation{}))
	editBytes     = int(unsafe.Sizeof(TextEdit{}))
	founderBytes  = int(unsafe.Sizeof(Membership{}))
	dotBytes      = int(unsafe.Sizeof(Dot{}))
)

// size is about how many bytes an entry takes.
func (e *opened) size() int {
	n := bookkeeping + len(e.bytes)
	if e.op != nil {
		n += mutationBytes * len(e.op.Mutations)
		n += founderBytes * len(e.op.Founders)
		for i := range e.op.Mutations {
			m := &e.op.Mutations[i]
			n += editBytes*len(m.Edits) + dotBytes*len(m.Dots)
		}
	}
	return n
}

// NewStore makes a store that holds about so many bytes.
func NewStore(maxBytes int) *Store {
	s := &Store{seed: maphash.MakeSeed()}
	s.good = generations{young: map[uint64]*opened{}, bound: maxBytes / 2}
	s.bad = generations{young: map[uint64]*opened{}, bound: maxBytes / 16}
	s.packs = generations{young: map[uint64]*opened{}, bound: maxBytes / 16}
	return s
}

// Beside makes a store of its own bound for those who must not fill this one: what is known here it need not open again.
func (s *Store) Beside(maxBytes int) *Store {
	b := NewStore(maxBytes)
	b.seed, b.over = s.seed, s
	return b
}

// Open gives the operation that the bytes are, or a *Refusal: malformed or signature. It may keep a copy of b.
func (s *Store) Open(b []byte) (*Operation, error) { return s.open(b, nil) }

// Reopen is Open of bytes of which the caller knows that they verify. The store does not take its word: it keeps nothing of them.
func (s *Store) Reopen(b []byte) (*Operation, error) {
	h := maphash.Bytes(s.seed, b)
	if e := cmp.Or(s.over, s).peek(h, b); e != nil && e.op != nil {
		return e.op, nil
	}
	o, refusal := decode(bytes.Clone(b), nil, nil)
	if refusal != nil {
		return nil, refusal
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	o.Serial = s.serial()
	return o, nil
}

// Sign signs and opens an operation. It gives what Open gives for the bytes of the function Sign, but does not verify a
// signature that it has just made.
func (s *Store) Sign(h Header, body []byte, device ed25519.PrivateKey) (*Operation, error) {
	signer := KeyOf(device)
	return s.open(Sign(h, body, device), &signer)
}

func (s *Store) open(b []byte, signer *Key) (*Operation, error) {
	if len(b) > MaxBytes {
		return nil, malformed("too long")
	}
	h := maphash.Bytes(s.seed, b)
	s.mu.Lock()
	e := s.find(h, b)
	s.mu.Unlock()
	if e == nil && s.over != nil {
		e = s.over.peek(h, b)
	}
	if e == nil {
		e = &opened{bytes: bytes.Clone(b)}
		e.op, e.refusal = decode(e.bytes, signer, &s.known)
		s.mu.Lock()
		if other := s.find(h, b); other != nil { // somebody else was quicker
			e = other
		} else if e.op != nil {
			e.op.Serial = s.serial()
			s.good.add(h, e)
		} else {
			s.bad.add(h, e)
		}
		s.mu.Unlock()
	}
	if e.refusal != nil {
		return nil, e.refusal
	}
	return e.op, nil
}

// Pack is the function Pack, once for all who share the store and hold the same operations: the bytes are found again
// for as long as any disk has them, and those of a packet take no room once it has come.
func (s *Store) Pack(ops []*Operation) []byte {
	serials := make([]byte, 0, 4*len(ops))
	for _, o := range ops {
		serials = binary.LittleEndian.AppendUint32(serials, o.Serial)
	}
	h := maphash.Bytes(s.seed, serials)
	s.mu.Lock()
	e := s.packs.find(h, serials)
	s.mu.Unlock()
	if e != nil {
		if first := e.pack.first.Value(); first != nil {
			return unsafe.Slice(first, e.pack.n)
		}
	}
	pack := bytes.Clone(Pack(ops)) // disks keep it: without room to spare
	s.mu.Lock()
	defer s.mu.Unlock()
	s.packs.add(h, &opened{bytes: serials, pack: weakBytes{weak.Make(&pack[0]), len(pack)}})
	return pack
}

// Operations are those that the store holds, ascending by their bytes; of a refusal there are the Bytes alone. They are for checkers.
func (s *Store) Operations() []*Operation {
	s.mu.Lock()
	defer s.mu.Unlock()
	var all []*Operation
	for _, table := range []map[uint64]*opened{s.good.young, s.good.old, s.bad.young, s.bad.old} {
		for _, h := range slices.Sorted(maps.Keys(table)) {
			for e := table[h]; e != nil; e = e.next {
				all = append(all, cmp.Or(e.op, &Operation{Bytes: e.bytes}))
			}
		}
	}
	slices.SortFunc(all, func(a, b *Operation) int { return bytes.Compare(a.Bytes, b.Bytes) })
	return slices.Compact(all)
}

// serial gives the next number. Stores beside one another never give the same: a journal tells operations apart by it.
func (s *Store) serial() uint32 {
	if s.over != nil {
		s.over.mu.Lock()
		defer s.over.mu.Unlock()
		return s.over.serial()
	}
	s.serials++
	return s.serials - 1
}

// peek finds bytes, and leaves all as it is.
func (s *Store) peek(h uint64, b []byte) *opened {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, table := range []map[uint64]*opened{s.good.young, s.good.old, s.bad.young, s.bad.old} {
		for e := table[h]; e != nil; e = e.next {
			if bytes.Equal(e.bytes, b) {
				return e
			}
		}
	}
	return nil
}

// find compares whole bytes: the fast hash only says where to look.
func (s *Store) find(h uint64, b []byte) *opened {
	if e := s.good.find(h, b); e != nil {
		return e
	}
	return s.bad.find(h, b)
}

func (g *generations) find(h uint64, b []byte) *opened {
	for e := g.young[h]; e != nil; e = e.next {
		if bytes.Equal(e.bytes, b) {
			return e
		}
	}
	for e := g.old[h]; e != nil; e = e.next {
		if bytes.Equal(e.bytes, b) {
			e = &opened{bytes: e.bytes, op: e.op, refusal: e.refusal, pack: e.pack}
			g.add(h, e)
			return e
		}
	}
	return nil
}

func (g *generations) add(h uint64, e *opened) {
	size := e.size()
	if g.bytes += size; g.bytes > g.bound && len(g.young) > 0 {
		g.old, g.young, g.bytes = g.young, make(map[uint64]*opened, len(g.young)), size
	}
	e.next = g.young[h]
	g.young[h] = e
}

// certificates remembers which ones verified: a device shows its own with every chain that it begins.
type certificates struct {
	mu    sync.Mutex
	valid map[certificate]struct{}
}

type certificate struct {
	identity, device Key
	signature        [64]byte
}

// maxCertificates is how many are remembered before all are forgotten.
const maxCertificates = 4096

func (c *certificates) verify(h *Header) bool {
	shown := certificate{h.Identity, h.Device, h.Certificate}
	c.mu.Lock()
	_, ok := c.valid[shown]
	c.mu.Unlock()
	if ok {
		return true
	}
	if !ed25519.Verify(h.Identity[:], certified(h.Device), h.Certificate[:]) {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.valid == nil || len(c.valid) == maxCertificates {
		c.valid = map[certificate]struct{}{}
	}
	c.valid[shown] = struct{}{}
	return true
}
