package op

import (
	"bytes"
	"crypto/sha256"
	"hash/maphash"
)

// Bare is the bytes of an operation without its body. Id and signature are of the header alone, so that it keeps its place in the
// hash-DAG, as a redacted event of Matrix does. Open refuses it.
func (o *Operation) Bare() []byte {
	header, _, sig, _ := split(o.Bytes)
	return assemble(header, nil, sig)
}

// OpenPart is Open of bytes that may be bare. Those give an operation without body, kind and mutations.
func (s *Store) OpenPart(b []byte) (*Operation, error) {
	header, body, sig, refusal := split(b)
	if refusal != nil || len(body) > 0 {
		return s.Open(b)
	}
	h := ^maphash.Bytes(s.seed, b) // not where Open looks for these bytes, which it refuses
	s.mu.Lock()
	e := s.good.find(h, b)
	s.mu.Unlock()
	if e == nil && s.over != nil {
		e = s.over.peek(h, b)
	}
	if e != nil {
		return e.op, nil
	}
	o := &Operation{Bytes: bytes.Clone(b), ID: sha256.Sum256(header)}
	if why := o.decodeHeader(header); why != "" {
		return nil, malformed("header: " + why)
	}
	if o, refusal = o.verified(header, sig, nil, &s.known); refusal != nil {
		return nil, refusal
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	o.Serial = s.serial()
	s.good.add(h, &opened{bytes: o.Bytes, op: o})
	return o, nil
}
