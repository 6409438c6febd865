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

// Store decodes and verifies each encoded operation once for all nodes that share it. It is a bounded cache from the
// complete bytes to the operation or its refusal. Lookups are by bytes, never by id, and it holds nothing derived from
// a secret.
//
// The cache has two generations. A hit moves an entry to the young one. When the young generation is full it becomes
// the old one, and the previous old one is dropped. The bound therefore holds for any input, and entries in use
// survive. Refusals have their own generations, with an eighth of the bound, so that a flood of garbage evicts no
// operation.
type Store struct {
	mu      sync.Mutex
	seed    maphash.Seed
	valid   genCache
	invalid genCache
	packs   genCache
	certs   certificates
	serials uint32
	parent  *Store // consulted before decoding but never filled; usually nil
	scratch []byte // see WithScratch; nil while it is in use

	interned internTable

	verifier Verifier // see VerifyWith; usually nil
}

type genCache struct {
	young, old map[uint64]*cacheEntry
	bytes      int // size of the young generation
	bound      int // per generation
}

// cacheEntry maps an encoding to its operation or refusal, or a list of operation serials to their pack.
type cacheEntry struct {
	bytes   []byte
	op      *Operation
	refusal *Refusal
	pack    weakBytes
	next    *cacheEntry // next entry with the same hash
}

// weakBytes is a weak reference to a byte slice.
type weakBytes struct {
	first weak.Pointer[byte]
	n     int
}

// Memory that an entry uses beyond its encoding. A short encoding can decode to many times its size.
const (
	entryOverhead = 512
	mutationBytes = int(unsafe.Sizeof(Mutation{}))
	editBytes     = int(unsafe.Sizeof(TextEdit{}))
	founderBytes  = int(unsafe.Sizeof(Membership{}))
	dotBytes      = int(unsafe.Sizeof(Dot{}))
	payloadBytes  = int(unsafe.Sizeof(Payload{}))
)

// size estimates the memory that an entry uses, in bytes.
func (e *cacheEntry) size() int {
	n := entryOverhead + len(e.bytes)
	if e.op != nil {
		n += mutationBytes * len(e.op.Mutations)
		n += founderBytes * len(e.op.Founders)
		n += payloadBytes*len(e.op.Payloads) + max(0, e.op.Size()-len(e.bytes)) // a blank is as long as its text
		for i := range e.op.Mutations {
			m := &e.op.Mutations[i]
			n += editBytes*len(m.Edits) + dotBytes*len(m.Dots)
		}
	}
	return n
}

// NewStore returns a store that holds about maxBytes.
func NewStore(maxBytes int) *Store {
	s := &Store{seed: maphash.MakeSeed()}
	s.UseEd25519(StandardEd25519{})
	s.valid = genCache{young: map[uint64]*cacheEntry{}, bound: maxBytes / 2}
	s.invalid = genCache{young: map[uint64]*cacheEntry{}, bound: maxBytes / 16}
	s.packs = genCache{young: map[uint64]*cacheEntry{}, bound: maxBytes / 16}
	return s
}

// Beside returns a store with its own bound, for users that must not fill s. It reuses what s has already opened.
func (s *Store) Beside(maxBytes int) *Store {
	b := NewStore(maxBytes)
	b.seed, b.parent = s.seed, s
	b.UseEd25519(s.Ed25519())
	return b
}

// Open decodes and verifies an operation. The error is a *Refusal, for a malformed operation or a bad signature. Open
// may keep a copy of b.
func (s *Store) Open(b []byte) (*Operation, error) {
	if s.verifier != nil {
		s.preload([][]byte{b})
	}
	return s.open(b, nil)
}

// Reopen is like Open for bytes that the caller knows to be verified. The store does not trust that claim: it does not
// cache the result.
func (s *Store) Reopen(b []byte) (*Operation, error) {
	h := maphash.Bytes(s.seed, b)
	if e := cmp.Or(s.parent, s).peek(h, b); e != nil && e.op != nil {
		return e.op, nil
	}
	o, refusal := decodeTrusted(bytes.Clone(b))
	if refusal != nil {
		return nil, refusal
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	o.Serial = s.serial()
	return o, nil
}

// Sign signs and opens an operation. The result is that of Open on the output of the function Sign, but the new
// signature is not verified.
func (s *Store) Sign(h Header, body []byte, device ed25519.PrivateKey) (*Operation, error) {
	signer := KeyOf(device)
	return s.open(signWith(s.Ed25519(), h, body, device), &signer)
}

func (s *Store) open(b []byte, signer *Key) (*Operation, error) {
	if len(b) > MaxBytes {
		return nil, malformed("too long")
	}
	h := maphash.Bytes(s.seed, b)
	s.mu.Lock()
	e := s.find(h, b)
	s.mu.Unlock()
	if e == nil && s.parent != nil {
		e = s.parent.peek(h, b)
	}
	if e == nil {
		e = &cacheEntry{bytes: bytes.Clone(b)}
		e.op, e.refusal = decode(e.bytes, signer, &s.certs)
		e = s.insert(h, e)
	}
	if e.refusal != nil {
		return nil, e.refusal
	}
	return e.op, nil
}

// insert caches a new entry and returns it, or returns the one that the store has got for its bytes meanwhile.
func (s *Store) insert(h uint64, e *cacheEntry) *cacheEntry {
	s.mu.Lock()
	defer s.mu.Unlock()
	if other := s.find(h, e.bytes); other != nil {
		return other
	}
	if e.op != nil {
		e.op.Serial = s.serial()
		s.valid.add(h, e)
	} else {
		s.invalid.add(h, e)
	}
	return e
}

// Pack is the function Pack, shared among all users of the store that pack the same operations. The result is held
// weakly: it is found again while any disk has it, and a pack in a packet takes no memory after delivery.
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
	pack := bytes.Clone(Pack(ops)) // disks retain it, so drop the spare capacity
	s.mu.Lock()
	defer s.mu.Unlock()
	s.packs.add(h, &cacheEntry{bytes: serials, pack: weakBytes{weak.Make(&pack[0]), len(pack)}})
	return pack
}

// WithScratch calls f with a buffer that the nodes of the store share, and returns its result. f may grow the buffer, but
// must not keep it, return it or put a secret in it. It suits data that is built only to be interned: a buffer for each
// node would cost the memory that interning saves. Concurrent callers get different buffers.
func (s *Store) WithScratch(f func(scratch *[]byte) []byte) []byte {
	s.mu.Lock()
	scratch := s.scratch
	s.scratch = nil
	s.mu.Unlock()
	result := f(&scratch)
	s.mu.Lock()
	defer s.mu.Unlock()
	if cap(scratch) > cap(s.scratch) {
		s.scratch = scratch
	}
	return result
}

// Operations returns the cached operations for checkers, sorted by their bytes. For a refusal only Bytes is set.
func (s *Store) Operations() []*Operation {
	s.mu.Lock()
	defer s.mu.Unlock()
	var all []*Operation
	for _, table := range []map[uint64]*cacheEntry{s.valid.young, s.valid.old, s.invalid.young, s.invalid.old} {
		for _, h := range slices.Sorted(maps.Keys(table)) {
			for e := table[h]; e != nil; e = e.next {
				all = append(all, cmp.Or(e.op, &Operation{Bytes: e.bytes}))
			}
		}
	}
	slices.SortFunc(all, func(a, b *Operation) int { return bytes.Compare(a.Bytes, b.Bytes) })
	return slices.Compact(all)
}

// serial returns the next serial. Stores related by Beside share one counter, since a journal identifies operations by
// it.
func (s *Store) serial() uint32 {
	if s.parent != nil {
		s.parent.mu.Lock()
		defer s.parent.mu.Unlock()
		return s.parent.serial()
	}
	s.serials++
	return s.serials - 1
}

// peek looks up bytes without promoting their entry.
func (s *Store) peek(h uint64, b []byte) *cacheEntry {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, table := range []map[uint64]*cacheEntry{s.valid.young, s.valid.old, s.invalid.young, s.invalid.old} {
		for e := table[h]; e != nil; e = e.next {
			if bytes.Equal(e.bytes, b) {
				return e
			}
		}
	}
	return nil
}

// find looks up bytes. It compares them in full: the hash only selects the bucket.
func (s *Store) find(h uint64, b []byte) *cacheEntry {
	if e := s.valid.find(h, b); e != nil {
		return e
	}
	return s.invalid.find(h, b)
}

func (g *genCache) find(h uint64, b []byte) *cacheEntry {
	for e := g.young[h]; e != nil; e = e.next {
		if bytes.Equal(e.bytes, b) {
			return e
		}
	}
	for e := g.old[h]; e != nil; e = e.next {
		if bytes.Equal(e.bytes, b) {
			e = &cacheEntry{bytes: e.bytes, op: e.op, refusal: e.refusal, pack: e.pack}
			g.add(h, e)
			return e
		}
	}
	return nil
}

func (g *genCache) add(h uint64, e *cacheEntry) {
	size := e.size()
	if g.bytes += size; g.bytes > g.bound && len(g.young) > 0 {
		g.old, g.young, g.bytes = g.young, make(map[uint64]*cacheEntry, len(g.young)), size
	}
	e.next = g.young[h]
	g.young[h] = e
}

// certificates caches verified device certificates, since a device repeats its certificate in every chain that it
// begins.
type certificates struct {
	mu    sync.Mutex
	valid map[certificate]struct{}
	votes votes // of which the certificates of checkpoints consist

	ed25519 Ed25519 // see Store.UseEd25519
}

type certificate struct {
	identity, device Key
	signature        [64]byte
}

// maxCertificates is the size at which the certificate cache is cleared.
const maxCertificates = 4096

func (c *certificates) verify(h *Header) bool {
	cert := certificate{h.Identity, h.Device, h.Certificate}
	c.mu.Lock()
	_, ok := c.valid[cert]
	c.mu.Unlock()
	if ok {
		return true
	}
	if !c.ed25519.Verify(h.Identity[:], certificateMessage(h.Device), h.Certificate[:]) {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.valid == nil || len(c.valid) == maxCertificates {
		c.valid = map[certificate]struct{}{}
	}
	c.valid[cert] = struct{}{}
	return true
}
