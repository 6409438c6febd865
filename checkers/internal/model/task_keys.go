package model

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// SealedComputeSchema is the schema from which on nodes run tasks in sealed spaces.
const SealedComputeSchema = 5

// TaskKey decrypts the messages of one attempt of a private task in a sealed space, or what a user's tasks there leave
// in notes.
type TaskKey struct{ aead cipher.AEAD }

// Open returns the plaintext of a box, which is a nonce and a ciphertext, and whether it is genuine. A nil key opens
// nothing.
func (k *TaskKey) Open(box, context []byte) (plain []byte, ok bool) {
	if k == nil || len(box) < k.aead.NonceSize() {
		return nil, false
	}
	plain, err := k.aead.Open(nil, box[:k.aead.NonceSize()], box[k.aead.NonceSize():], context)
	return plain, err == nil
}

func deriveTaskKey(secret, purpose []byte) *TaskKey {
	key, err := hkdf.Key(sha256.New, secret, nil, string(purpose), 32)
	if err != nil {
		panic(err)
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		panic(err)
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		panic(err)
	}
	return &TaskKey{gcm}
}

// ChannelKey returns the key between two identities for a task that derives from some key epochs, whose names are
// joined. It returns nil if an identity or an epoch is unknown.
func (b *History) ChannelKey(s *Space, requester, worker decode.Key, epochs []byte) *TaskKey {
	var ends [2]*ecdh.PrivateKey
	for i, identity := range [...]decode.Key{requester, worker} {
		seed, known := b.Seeds[identity]
		private, err := ecdh.X25519().NewPrivateKey(X25519Scalar(seed))
		if !known || err != nil {
			return nil
		}
		ends[i] = private
	}
	secret, err := ends[0].ECDH(ends[1].PublicKey())
	named, known := s.NamedEpochs(epochs)
	if err != nil || !known {
		return nil
	}
	for _, e := range named {
		secret = append(secret, e.Key...)
	}
	return deriveTaskKey(secret, slices.Concat([]byte("lgos-task-channel-1"), s.ID[:], requester[:], worker[:]))
}

// NamedEpochs returns the epochs whose names are joined in a list, and whether all of them are known.
func (s *Space) NamedEpochs(list []byte) (named []*KeyEpoch, known bool) {
	for name := range slices.Chunk(list, len(decode.Key{})) {
		i := slices.IndexFunc(s.Epochs, func(e *KeyEpoch) bool { return e.Name == decode.ToKey(name) && !e.Private() })
		if i < 0 {
			return nil, false
		}
		named = append(named, s.Epochs[i])
	}
	return named, true
}

// TaskNoteData returns the input or output in a note about a user's task. In a sealed space the note has it encrypted
// for that user; if it has not, the data is returned as it is, and the confidentiality checker looks at it.
func (b *History) TaskNoteData(space, user, task decode.Key, data []byte) []byte {
	s := b.SpaceByID[space]
	if s == nil || !s.Sealed() {
		return data
	}
	seed := b.Seeds[user]
	plain, ok := deriveTaskKey(seed[:], slices.Concat([]byte("lgos-task-vault-1"), space[:])).Open(data, task[:])
	if !ok {
		return data
	}
	return plain
}

// HoldsFromStart reports whether an identity got the key of an epoch in the share that began it. That share precedes
// all that is sealed under the key, so the identity never has to wait for it.
func (b *History) HoldsFromStart(who decode.Key, e *KeyEpoch) bool {
	return b.HasKey(who, e, func(o *Operation) bool { return o.Honest && o.KeyShare.Begins })
}

// ReadsOnArrival reports whether an identity that is signed in can read an operation as soon as its node has it.
func (b *History) ReadsOnArrival(who decode.Key, o *Operation) bool {
	return o.Sealed == nil || b.HoldsFromStart(who, o.Sealed.Epoch)
}
