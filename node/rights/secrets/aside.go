package secrets

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An aside is a message outside the journal that only the readers of some operation can read. It is the name of that
// operation's epoch, a nonce and the ciphertext.

const nonceBytes = len(op.Box{}.Nonce)

func (k *Keyring) asideAAD() []byte { return slices.Concat([]byte("lgos-aside-1"), k.Log.ID[:]) }

// SealAside encrypts a message under the key of a sealed operation. It returns nil if the user cannot read that.
func (k *Keyring) SealAside(like *op.Operation, plaintext []byte, out *step.Effects) []byte {
	box, _ := op.BoxOf(like)
	key := k.spaceKey(box.Epoch, out)
	if key == nil {
		return nil
	}
	var nonce [nonceBytes]byte
	k.fillRandom(nonce[:])
	out.Cost += op.HashCost(len(plaintext))
	return key.aead().Seal(slices.Concat(box.Epoch[:], nonce[:]), nonce[:], plaintext, k.asideAAD())
}

// OpenAside returns the plaintext of an aside, or nil.
func (k *Keyring) OpenAside(aside []byte, out *step.Effects) []byte {
	if len(aside) < len(op.Epoch{})+nonceBytes {
		return nil
	}
	key, rest := k.spaceKey(op.Epoch(aside), out), aside[len(op.Epoch{}):]
	if key == nil {
		return nil
	}
	out.Cost += op.HashCost(len(aside))
	plaintext, _ := key.aead().Open(nil, rest[:nonceBytes], rest[nonceBytes:], k.asideAAD())
	return plaintext
}

// spaceKey returns a data key of the whole space, or nil. An unknown name leaves no trace.
func (k *Keyring) spaceKey(name op.Epoch, out *step.Effects) *dataKey {
	e := k.epochs[epochID{name: name}]
	if e == nil {
		return nil
	}
	return k.key(e, out)
}
