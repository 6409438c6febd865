package secrets

import (
	"crypto/cipher"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The payloads of an encrypted operation lie beside its box, so that a host without the key can erase them. Each is encrypted
// under the box's key. Its salt stays plain, and begins with its nonce.

// Secret returns fresh random bytes for op.Draft.Detached.
func (k *Keyring) Secret() (secret [32]byte) {
	k.fillRandom(secret[:])
	return secret
}

// Reread decrypts again some entries whose copies the journal has replaced, and has the graph rebuilt.
func (k *Keyring) Reread(entries []uint32, out *step.Effects) {
	for _, i := range entries {
		if k.plain[i] != nil {
			k.plain[i] = k.unseal(k.Log.Op(i), out)
		}
	}
	k.changed = true
	k.noteNews()
}

func payloadAAD(box *op.Box) []byte { return slices.Concat([]byte("lgos-payload-1"), box.Nonce[:]) }

func sealPayloads(aead cipher.AEAD, box *op.Box, payloads [][]byte) (sealed [][]byte) {
	for _, p := range payloads {
		salt := slices.Clone(p[:op.SaltBytes])
		sealed = append(sealed, aead.Seal(salt, p[:nonceBytes], p[op.SaltBytes:], payloadAAD(box)))
	}
	return sealed
}

// openPayloads decrypts the payloads that a copy has. One that the key does not open counts as missing.
func openPayloads(aead cipher.AEAD, box *op.Box, payloads []op.Payload) (plain []op.Payload) {
	for _, p := range payloads {
		opened := op.Payload{Size: p.Size}
		if p.Bytes != nil {
			salt := append(make([]byte, 0, len(p.Bytes)), p.Bytes[:op.SaltBytes]...)
			opened.Bytes, _ = aead.Open(salt, p.Bytes[:nonceBytes], p.Bytes[op.SaltBytes:], payloadAAD(box))
		}
		plain = append(plain, opened)
	}
	return plain
}
