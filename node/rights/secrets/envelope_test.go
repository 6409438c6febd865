package secrets

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func unhex(s string) []byte {
	b, err := hex.DecodeString(s)
	if err != nil {
		panic(err)
	}
	return b
}

func person(n int) ed25519.PrivateKey {
	seed := sha256.Sum256(fmt.Append(nil, n))
	return ed25519.NewKeyFromSeed(seed[:])
}

func people(n int) (all []op.Key) {
	for i := range n {
		all = append(all, op.KeyOf(person(i)))
	}
	slices.SortFunc(all, op.Key.Compare)
	return all
}

func shareOf(t rapid.TB, d op.Draft) op.Share {
	s, ok := op.ShareOf(&op.Operation{Kind: d.Kind, Args: d.Args})
	if !ok {
		t.Fatal("a share cannot be read")
	}
	return s
}

// TestRFC9180 is the first encryption of A.1.1.
func TestRFC9180(t *testing.T) {
	var (
		ikmE = unhex("7268600d403fce431561aef583ee1613527cff655c1343f29812e66706df3234")
		skRm = unhex("4612c550263fc8ad58375df3f557aac531d26850903e55a9f23f21d8534e8ac8")
		pkRm = unhex("3948cfe0ad1ddb695d780e59077195da6c56506b027329794ab02bca80815c4d")
		want = unhex("37fda3567bdbd628e88668c3c8d7e97d1d1253b6d4ea6d44c150f741f1bf4431" +
			"f938558b5d72f1a23810b4be2ab4f84331acc02fc97babc53a52ae8218a355a96d8770ac83d07bea87e13c512a")
		info, aad, plain = []byte("Ode on a Grecian Urn"), []byte("Count-0"), []byte("Beauty is truth, truth beauty")
	)
	if got := wrap(pkRm, info, aad, plain, bytes.NewReader(ikmE)); !bytes.Equal(got, want) {
		t.Errorf("wrapped as %x", got)
	}
	private, err := kemID.Scheme().UnmarshalBinaryPrivateKey(skRm)
	if got := unwrap(private, info, aad, want); err != nil || !bytes.Equal(got, plain) {
		t.Errorf("unwrapped as %q, %v", got, err)
	}
}

// TestRFC8032 is test 2 of §7.1: identities are pure Ed25519 keys, derived from their seeds as specified there.
func TestRFC8032(t *testing.T) {
	identity := ed25519.NewKeyFromSeed(unhex("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb"))
	if got := op.KeyOf(identity).String(); got != "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c" {
		t.Errorf("its key is %s", got)
	}
	want := unhex("92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00")
	if got := ed25519.Sign(identity, []byte{0x72}); !bytes.Equal(got, want) {
		t.Errorf("it signs %x", got)
	}
}

// TestEnvelopes checks that an envelope opens only for its recipient, space and epoch, and only if unmodified (I22).
func TestEnvelopes(t *testing.T) {
	proptest.Check(t, 4500, func(t *rapid.T) {
		key := dataKey(rapid.SliceOfN(rapid.Byte(), 32, 32).Draw(t, "key"))
		n, space := rapid.IntRange(1, 4).Draw(t, "members"), op.SpaceID{rapid.Byte().Draw(t, "space")}
		s := shareOf(t, Shares(space, key, people(n), true, rand.NewChaCha8(key))[0])
		me := person(rapid.IntRange(0, n-1).Draw(t, "reader"))
		envelope, private := s.For(op.KeyOf(me)), exchangeKey(me)
		if got := openEnvelope(private, space, epochID{name: s.Epoch}, envelope); got == nil || *got != key {
			t.Fatalf("she finds %x", got)
		}
		bent := bytes.Clone(envelope)
		bent[rapid.IntRange(0, len(bent)-1).Draw(t, "byte")] ^= 1 << rapid.IntRange(0, 7).Draw(t, "bit")
		for i, got := range []*dataKey{
			openEnvelope(exchangeKey(person(n)), space, epochID{name: s.Epoch}, envelope), openEnvelope(private, op.SpaceID{1: 1}, epochID{name: s.Epoch}, envelope),
			openEnvelope(private, space, epochID{}, envelope), openEnvelope(private, space, epochID{op.Scope{1}, s.Epoch}, envelope),
			openEnvelope(private, space, epochID{name: s.Epoch}, bent),
		} {
			if got != nil {
				t.Errorf("case %d opens", i)
			}
		}
		if s.For(op.KeyOf(person(n))) != nil {
			t.Error("a stranger has an envelope")
		}
	})
}

// TestAnotherKey checks that giving two members different keys for one epoch cannot show them different plaintexts.
func TestAnotherKey(t *testing.T) {
	me, named, other := exchangeKey(person(0)), dataKey{1}, dataKey{2}
	public, _ := me.Public().MarshalBinary()
	envelope := wrap(public, envelopeInfo(op.SpaceID{}, epochID{name: named.epoch()}), nil, other[:], rand.NewChaCha8(other))
	if len(envelope) == 0 || openEnvelope(me, op.SpaceID{}, epochID{name: named.epoch()}, envelope) != nil {
		t.Error("a key is taken for that of another epoch")
	}
}

// TestNoPoints checks that envelopes for invalid identities do not leak the key. An admin may grant a role to any 32
// bytes.
func TestNoPoints(t *testing.T) {
	to := []op.Key{{}, {1}, {2}} // of order 4, of order 1, and not on the curve
	s := shareOf(t, Shares(op.SpaceID{}, dataKey{7}, to, true, rand.NewChaCha8([32]byte{}))[0])
	for _, who := range to {
		if e := s.For(who); !bytes.Equal(e, make([]byte, op.EnvelopeBytes-len(who))) {
			t.Errorf("%s is given %x", who, e)
		}
	}
}

func TestManyMembers(t *testing.T) {
	drafts := Shares(op.SpaceID{}, dataKey{}, people(op.MaxEnvelopes+1), true, rand.NewChaCha8([32]byte{}))
	first, second := shareOf(t, drafts[0]), shareOf(t, drafts[1])
	if !first.Begins || second.Begins || second.Len() != 1 {
		t.Errorf("begins: %t, %t; the second has %d envelopes", first.Begins, second.Begins, second.Len())
	}
	if n := len(op.Sign(op.Header{Seq: 1, Deps: make([]op.ID, op.MaxDeps)}, drafts[0].Body(), person(0))); n > op.MaxBytes {
		t.Errorf("a full share has %d bytes", n)
	}
}

// FuzzSealed feeds arbitrary bytes to every parser of remote input: shares, envelopes, boxes and the bodies in them.
func FuzzSealed(f *testing.F) {
	me, key := person(0), dataKey{1}
	note := op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "note"}}}
	f.Add([]byte(Shares(op.SpaceID{}, key, people(2), true, rand.NewChaCha8(key))[0].Args))
	f.Add((&op.Box{Epoch: key.epoch(), Ciphertext: []byte("rubbish")}).Args())
	f.Add(note.Body())
	private := exchangeKey(me)
	f.Fuzz(func(t *testing.T, b []byte) {
		if s, ok := op.ShareOf(&op.Operation{Kind: op.KeysShare, Args: b}); ok {
			for i := range s.Len() {
				if s.For(s.To(i)) == nil {
					t.Errorf("envelope %d is not found", i)
				}
			}
			if got := openEnvelope(private, op.SpaceID{}, epochID{name: s.Epoch}, s.For(op.KeyOf(me))); got != nil && *got != key {
				t.Errorf("it gives the key %x", got)
			}
		}
		if x, ok := op.BoxOf(&op.Operation{Kind: op.Sealed, Args: b}); ok && len(x.Args()) > len(b) {
			t.Error("a box holds more than its bytes")
		}
		if u, err := new(op.Operation).Unsealed(b); err == nil && !op.Sealable(u.Kind) {
			t.Errorf("a box hides a %s", u.Kind)
		}
	})
}

// BenchmarkRotation begins an epoch for 1,000 members, and signs its shares.
func BenchmarkRotation(b *testing.B) {
	to, device, random, size := people(1000), person(0), rand.NewChaCha8([32]byte{}), 0
	for b.Loop() {
		size = 0
		for _, d := range Shares(op.SpaceID{}, dataKey{1}, to, true, random) {
			size += len(op.Sign(op.Header{Format: 1, Seq: 2}, d.Body(), device))
		}
	}
	b.ReportMetric(float64(size), "B/rotation")
}
