package op

import (
	"bytes"
	"crypto/sha256"
)

// Bare is the bytes of an operation without its body. Id and signature are of the header alone, so that it keeps its place in the
// hash-DAG, as a redacted event of Matrix does. Open refuses it.
func (o *Operation) Bare() []byte {
	header, _, sig, _ := split(o.Bytes)
	return assemble(header, nil, sig)
}

// OpenPart is Open of bytes that may be bare. Those give an operation without kind and mutations, of which the store keeps nothing.
func (s *Store) OpenPart(b []byte) (*Operation, error) {
	header, body, sig, refusal := split(b)
	if refusal != nil || len(body) > 0 {
		return s.Open(b)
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
	return o, nil
}
