package op

import (
	"bytes"
	"crypto/ed25519"
	"hash/maphash"
	"slices"
)

// Signature is an Ed25519 signature with the key and the message that it is verified against.
type Signature struct {
	Key     Key
	Value   [ed25519.SignatureSize]byte
	Message []byte
}

// Valid reports whether nodes accept the signature. crypto/ed25519 is the definition.
func (s *Signature) Valid() bool { return ed25519.Verify(s.Key[:], s.Message, s.Value[:]) }

// A Verifier verifies many signatures at once, on a host where that is faster. It must return exactly what Valid
// returns for each. A node's effects then do not depend on it, and nodes agree with and without it.
type Verifier interface {
	Verify(batch []Signature) (valid []bool)
}

// maxBatch limits the operations whose signatures go to a Verifier in one call.
const maxBatch = 1024

// VerifyWith makes Open and Preload verify signatures with v. Call it before the store is used.
func (s *Store) VerifyWith(v Verifier) { s.verifier = v }

// Preload announces that Open will be called for each of these encodings, so that the store's Verifier gets their
// signatures together. It changes no result of Open, and does nothing if there is no Verifier.
func (s *Store) Preload(encoded [][]byte) {
	if s.verifier == nil {
		return
	}
	for part := range slices.Chunk(encoded, maxBatch) {
		s.preload(part)
	}
}

// Preloads reports whether Preload does anything, for callers that would have to build its argument.
func (s *Store) Preloads() bool { return s.verifier != nil }

func (s *Store) preload(encoded [][]byte) {
	var (
		ops    []*Operation
		hashes []uint64
		batch  []Signature
		counts []int // of each operation's signatures
	)
	for _, b := range encoded {
		if len(b) > MaxBytes {
			continue
		}
		h := maphash.Bytes(s.seed, b)
		if s.peek(h, b) != nil {
			continue
		}
		o, refusal := decode(bytes.Clone(b), nil, nil)
		if refusal != nil { // it has no signature to verify
			continue
		}
		ops = append(ops, o)
		hashes = append(hashes, h)
		before := len(batch)
		batch = o.appendSignatures(batch)
		counts = append(counts, len(batch)-before)
	}
	if len(batch) == 0 {
		return
	}
	valid := s.verifier.Verify(batch)
	for i, o := range ops {
		e := &cacheEntry{bytes: o.Bytes}
		switch {
		case !valid[0]:
			e.refusal = badSignature()
		case o.Seq == 1 && !valid[1]:
			e.refusal = badCertificate()
		case slices.Contains(valid[:counts[i]], false):
			e.refusal = badPrecommit()
		default:
			e.op = o
		}
		s.insert(hashes[i], e)
		valid = valid[counts[i]:]
	}
}

// appendSignatures appends what verify checks: the device's signature, the identity's at the start of a chain, and voters'.
func (o *Operation) appendSignatures(batch []Signature) []Signature {
	header, _, sig, _ := split(o.Bytes)
	batch = append(batch, Signature{o.Device, [ed25519.SignatureSize]byte(sig), slices.Concat([]byte(signPrefix), header)})
	if o.Seq == 1 {
		batch = append(batch, Signature{o.Identity, o.Certificate, certificateMessage(o.Device)})
	}
	return append(batch, o.precommits()...)
}
