package byzantine

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"math/rand/v2"
	"slices"

	"filippo.io/edwards25519"
	"github.com/cloudflare/circl/hpke"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// forgeBoxes gives the recipients of an honest key share the key of another epoch, after envelopes that hold a wrong key
// for it. It then seals one valid write with that key, and three that no node may apply. Replicas without the key cannot
// refuse any of them, so each reader must decide alike.
func forgeBoxes(p *chainSigner, honestShare *op.Operation, to []op.Key, out *step.Effects) {
	space, device := p.log.ID, op.KeyOf(p.node.Insides().Signer.Device())
	key := sha256.Sum256(slices.Concat([]byte("forged boxes"), p.env.Identity[:], honestShare.ID[:]))
	random := rand.NewChaCha8(key)
	publish := func(kind string, d op.Draft) {
		signed := p.sign(p.draft(d, honestShare.ID))
		noteShare(d, p.last, signed, out)
		p.pushToAll(p.log.ID, kind, signed, out)
	}
	epoch := op.Epoch(sha256.Sum256(append([]byte("lgos-epoch-1"), key[:]...)))

	wrong := op.Share{Epoch: epoch}
	for _, who := range to {
		wrong.Envelopes = append(wrong.Envelopes, envelopeOf(sha256.Sum256(key[:]), space, epoch, who, random)...)
	}
	publish("envelope with a wrong key", op.Draft{Kind: op.KeysShare, Args: wrong.Args()})
	for _, d := range secrets.Shares(space, key, to, false, random) {
		publish("own epoch", d)
	}

	aead := must(cipher.NewGCM(must(aes.NewCipher(key[:]))))
	seal := func(d op.Draft, signer op.Key) op.Draft {
		box := op.Box{Epoch: epoch, Nonce: [12]byte{byte(p.seq)}}
		box.Ciphertext = aead.Seal(nil, box.Nonce[:], d.Body(), slices.Concat([]byte("lgos-box-1"), space[:], signer[:]))
		return op.Draft{Kind: op.Sealed, Args: box.Args()}
	}
	note := draftVertex("note", "sealed by a thief")
	publish("own epoch", seal(note, device))
	publish("box of another device", seal(note, honestShare.Device))
	unsealable := note
	unsealable.Kind, unsealable.Args = op.ComputeOffer, (&op.Offer{}).Args()
	publish("box of an unsealable kind", seal(unsealable, device))
	mixed := seal(note, device)
	mixed.Mutations = draftVertex("note", "beside the box").Mutations
	publish("mutations beside a box", mixed)
}

// envelopeOf returns an envelope that claims to hold the key of an epoch. It is empty if who is no valid public key.
func envelopeOf(key [32]byte, space op.SpaceID, epoch op.Epoch, who op.Key, random *rand.ChaCha8) []byte {
	//lint:ignore SA1019 it is the suite of the node's envelopes
	const kem = hpke.KEM_X25519_HKDF_SHA256
	point, err := new(edwards25519.Point).SetBytes(who[:])
	if err != nil {
		return nil
	}
	public := must(kem.Scheme().UnmarshalBinaryPublicKey(point.BytesMontgomery()))
	info := slices.Concat([]byte("lgos-envelope-1"), space[:], epoch[:])
	enc, sealer, err := must(hpke.NewSuite(kem, hpke.KDF_HKDF_SHA256, hpke.AEAD_AES128GCM).NewSender(public, info)).Setup(random)
	if err != nil {
		return nil
	}
	return slices.Concat(who[:], enc, must(sealer.Seal(key[:], nil)))
}

// must returns the result of a call that cannot fail with the arguments that it was given.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
