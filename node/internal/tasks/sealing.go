package tasks

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/binary"
	"slices"

	"filippo.io/edwards25519"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// MaxEpochs limits the key epochs from which the input or the output of one task may derive.
const MaxEpochs = 1024

// Epochs lists key epochs of a sealed space. They are joined into one string of bytes, in ascending order.
type Epochs []byte

// JoinEpochs returns the list of some epochs, which must be ascending.
func JoinEpochs(names []op.Epoch) (joined Epochs) {
	for _, name := range names {
		joined = append(joined, name[:]...)
	}
	return joined
}

// Split returns the epochs. It returns false if the list is malformed or too long.
func (e Epochs) Split() (names []op.Epoch, ok bool) {
	const size = len(op.Epoch{})
	if len(e)%size != 0 || len(e) > MaxEpochs*size {
		return nil, false
	}
	for name := range slices.Chunk(e, size) {
		names = append(names, op.Epoch(name))
	}
	return names, true
}

// Channel encrypts the messages of one attempt in a sealed space.
//
// Its key derives from the X25519 secret of the two identities, so no third member can read along, and from the data
// keys of the task's epochs. Neither end can therefore learn through a task what it could not read in the journal: a
// member who joined late can neither order a view of earlier messages nor work on one.
type Channel struct {
	Requester, Worker op.Key
	Epochs            Epochs
	cipher.AEAD
}

// NewChannel returns a channel of which the signed-in user is one end, or nil if the user lacks a key for it.
func NewChannel(h Host, l *journal.Log, requester, worker op.Key, epochs Epochs) *Channel {
	user := h.UserKey()
	names, wellFormed := epochs.Split()
	if user == nil || !wellFormed {
		return nil
	}
	peer := requester
	switch op.KeyOf(user) {
	case worker:
	case requester:
		peer = worker
	default:
		return nil
	}
	keys, held := h.EpochKeys(l, names)
	secret := sharedSecret(user, peer)
	if !held || secret == nil {
		return nil
	}
	purpose := slices.Concat([]byte("lgos-task-channel-1"), l.ID[:], requester[:], worker[:])
	return &Channel{Requester: requester, Worker: worker, Epochs: epochs, AEAD: newAEAD(append(secret, keys...), purpose)}
}

// sharedSecret returns the X25519 secret of two identities, mapped as for the envelopes of package secrets. It returns
// nil if the peer's key is no curve point or has small order.
func sharedSecret(user ed25519.PrivateKey, peer op.Key) []byte {
	point, err := new(edwards25519.Point).SetBytes(peer[:])
	if err != nil {
		return nil
	}
	scalar := sha512.Sum512(user.Seed())
	private := must(ecdh.X25519().NewPrivateKey(scalar[:32]))
	secret, err := private.ECDH(must(ecdh.X25519().NewPublicKey(point.BytesMontgomery())))
	if err != nil {
		return nil
	}
	return secret
}

// newAEAD returns AES-256-GCM under a key that HKDF derives from a secret.
func newAEAD(secret, purpose []byte) cipher.AEAD {
	key := must(hkdf.Key(sha256.New, secret, nil, string(purpose), 32))
	return must(cipher.NewGCM(must(aes.NewCipher(key))))
}

// must unwraps the result of a call that fails only for arguments of a wrong size.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// vault returns the cipher for what the signed-in user's tasks in a sealed space leave on the disk and in notes. It
// returns nil in a plain space. Its key derives from the user's identity key.
func (ts *Tasks) vault(s *space) cipher.AEAD {
	if !s.sealed {
		return nil
	}
	return newAEAD(ts.cfg.Host.UserKey().Seed(), slices.Concat([]byte("lgos-task-vault-1"), s.log.ID[:]))
}

// encrypt returns a random nonce followed by the ciphertext.
func (ts *Tasks) encrypt(aead cipher.AEAD, plain, context []byte) []byte {
	nonce := make([]byte, aead.NonceSize())
	binary.BigEndian.PutUint64(nonce, ts.rand().Uint64())
	binary.BigEndian.PutUint32(nonce[8:], ts.rand().Uint32())
	ts.out.Cost += op.HashCost(len(plain))
	return aead.Seal(nonce, nonce, plain, context)
}

// decrypt reverses encrypt, and reports whether the box is genuine.
func (ts *Tasks) decrypt(aead cipher.AEAD, box, context []byte) (plain []byte, ok bool) {
	n := aead.NonceSize()
	if len(box) < n {
		return nil, false
	}
	ts.out.Cost += op.HashCost(len(box))
	plain, err := aead.Open(nil, box[:n], box[n:], context)
	return plain, err == nil
}

// NoteData returns an input or output of the signed-in user's task as a note may hold it: encrypted, in a sealed space.
// Notes end up in logs and recordings.
func (ts *Tasks) NoteData(l *journal.Log, id ID, data []byte) []byte {
	return ts.noteData(ts.vault(ts.spaceOf(l)), id, data)
}

func (ts *Tasks) noteData(vault cipher.AEAD, id ID, data []byte) []byte {
	if vault == nil {
		return data
	}
	return ts.encrypt(vault, data, id[:])
}

// hasContent reports whether messages of a type say anything about a job. The others are never encrypted, so that a
// worker without the key can still decline.
func hasContent(messageType string) bool {
	return messageType != msgDecline && messageType != msgCancel
}

// context binds a box to the fields that stay outside it.
func (m *message) context() []byte { return binary.BigEndian.AppendUint64([]byte(m.Type), m.ID) }

// envelope returns a message in its encrypted form. An assignment also names what the channel's key derives from.
func (ts *Tasks) envelope(c *Channel, m *message) *message {
	outer := &message{Type: m.Type, ID: m.ID, Box: ts.encrypt(c, ts.encode(m), m.context())}
	if m.Type == msgAssign {
		outer.User = c.Requester
		outer.Worker = c.Worker
		outer.Epochs = c.Epochs
	}
	return outer
}

// unwrap returns the message that a received one stands for in a space, or nil if it cannot be decrypted.
func (ts *Tasks) unwrap(s *space, c *Channel, outer *message) *message {
	if !s.sealed || !hasContent(outer.Type) {
		return outer
	}
	if c == nil {
		return nil
	}
	var m message
	plain, genuine := ts.decrypt(c, outer.Box, outer.context())
	if !genuine || !ts.decode(plain, &m) || m.Type != outer.Type || m.ID != outer.ID {
		return nil
	}
	return &m
}

// newChannel is NewChannel with its cost.
func (ts *Tasks) newChannel(s *space, requester, worker op.Key, epochs Epochs) *Channel {
	ts.out.Cost += op.CostEnvelope
	return NewChannel(ts.cfg.Host, s.log, requester, worker, epochs)
}

// openAssignment decrypts a new assignment in a sealed space, or returns the reason for declining it.
func (ts *Tasks) openAssignment(s *space, outer *message) (c *Channel, m *message, reason string) {
	switch {
	case ts.cfg.Schema < op.SealedComputeSchema || outer.Worker != ts.user():
		return nil, nil, declineKeys
	case !ts.cfg.Host.May(s.log, outer.User, op.ComputeTask):
		return nil, nil, declineRights
	}
	c = ts.newChannel(s, outer.User, outer.Worker, outer.Epochs)
	m = ts.unwrap(s, c, outer)
	if m == nil || m.User != outer.User {
		return nil, nil, declineKeys
	}
	return c, m, ""
}

// workerRemoved reports whether an attempt's worker has lost its right to work in a sealed space. It then gets nothing
// more, not even the rest of an input.
func (ts *Tasks) workerRemoved(a *attempt) bool {
	s := a.task.space
	return s.sealed && !ts.cfg.Host.May(s.log, a.worker.owner.identity, op.ComputeResult)
}

// requesterRemoved is workerRemoved for the other end.
func (ts *Tasks) requesterRemoved(a *assignment) bool {
	return a.space.sealed && !ts.cfg.Host.May(a.space.log, a.user, op.ComputeTask)
}

// locked reports whether a job of a sealed space was decrypted for another user than the one who is signed in now.
func (ts *Tasks) locked(a *assignment) bool { return a.space.sealed && a.reader != ts.user() }
