package op

import (
	"bytes"
	"crypto/sha256"
	"hash/maphash"
)

// Bare returns the operation's encoding without its body. The id and the signature cover only the header, so the
// operation keeps its place in the hash DAG, like a redacted event in Matrix. Open refuses such bytes.
func (o *Operation) Bare() []byte {
	header, _, sig, _ := split(o.Bytes)
	return assemble(header, nil, sig)
}

// OpenPart is like Open, but also accepts the result of Bare, which yields an operation without body, kind or
// mutations.
func (s *Store) OpenPart(b []byte) (*Operation, error) {
	header, body, sig, refusal := split(b)
	if refusal != nil || len(body) > 0 {
		return s.Open(b)
	}
	h := ^maphash.Bytes(s.seed, b) // a different cache key from Open's, which must refuse these bytes
	s.mu.Lock()
	e := s.valid.find(h, b)
	s.mu.Unlock()
	if e == nil && s.parent != nil {
		e = s.parent.peek(h, b)
	}
	if e != nil {
		return e.op, nil
	}
	o := &Operation{Bytes: bytes.Clone(b), ID: sha256.Sum256(header)}
	if why := o.decodeHeader(header); why != "" {
		return nil, malformed("header: " + why)
	}
	if o, refusal = o.verify(header, sig, nil, &s.certs); refusal != nil {
		return nil, refusal
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	o.Serial = s.serial()
	s.valid.add(h, &cacheEntry{bytes: o.Bytes, op: o})
	return o, nil
}
