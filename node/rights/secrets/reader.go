package secrets

import (
	"crypto/ed25519"

	"github.com/cloudflare/circl/kem"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Reader decrypts single operations for a user who does not have their log. So it cannot say whether they have effect.
type Reader struct {
	private kem.PrivateKey
	keys    map[epochID]*dataKey
}

// NewReader returns the reader of an identity.
func NewReader(identity ed25519.PrivateKey) *Reader {
	return &Reader{private: exchangeKey(identity), keys: map[epochID]*dataKey{}}
}

// Read returns an operation with its body decrypted, or nil if the envelope, which is one of op.Share.For, does not open it.
func (r *Reader) Read(o *op.Operation, envelope []byte) *op.Operation {
	box, ok := op.BoxOf(o)
	if !ok || len(envelope) != op.EnvelopeBytes-len(op.Key{}) {
		return nil
	}
	id := epochID{box.Scope, box.Epoch}
	if r.keys[id] == nil {
		r.keys[id] = openEnvelope(r.private, o.Space, id, envelope)
	}
	if r.keys[id] == nil {
		return nil
	}
	return r.keys[id].open(o, &box)
}
