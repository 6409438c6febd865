package signatures

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/ed25519test"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func hostOf(verify func(key [32]byte, message []byte, signature [64]byte) bool) Host {
	return func(batch []op.Signature) (valid []bool) {
		for _, s := range batch {
			valid = append(valid, verify(s.Key, s.Message, s.Value))
		}
		return valid
	}
}

func exact(key [32]byte, message []byte, signature [64]byte) bool {
	return ed25519.Verify(key[:], message, signature[:])
}

// TestVerdictsDoNotDependOnTheBrowser gives the edge cases to browsers with other rules, in a first and a second boot.
func TestVerdictsDoNotDependOnTheBrowser(t *testing.T) {
	vectors := ed25519test.Vectors(func(_ [32]byte, attempt int) []byte { return fmt.Append(nil, attempt) })
	var batch []op.Signature
	for _, v := range vectors {
		batch = append(batch, op.Signature{Key: v.Key, Value: v.Signature, Message: v.Message})
	}
	want := hostOf(exact)(batch)
	for _, browser := range []struct {
		name    string
		host    Host
		vouches bool
		differs bool // from crypto/ed25519, by accepting more
	}{
		{name: "like Go", host: hostOf(exact), vouches: true},
		{name: "any encoding", host: hostOf(ed25519test.LenientWithoutCofactor), vouches: true, differs: true},
		{name: "with the cofactor", host: hostOf(ed25519test.Lenient), differs: true},
		{name: "refuses all", host: hostOf(func([32]byte, []byte, [64]byte) bool { return false })},
		{name: "no Ed25519", host: func([]op.Signature) []bool { return nil }},
	} {
		if browser.differs && slices.Equal(browser.host(batch), want) {
			t.Errorf("%s: no vector tells this browser from crypto/ed25519", browser.name)
		}
		first := New(browser.host, nil)
		got := first.Verify(batch)
		again := New(browser.host, first.Take()).Verify(batch)
		for i, v := range vectors {
			if got[i] != want[i] || again[i] != want[i] {
				t.Errorf("%s: %s: got %t and then %t, want %t", browser.name, v.Name, got[i], again[i], want[i])
			}
		}
		if vouched := first.Counts.WebCrypto > 0; vouched != browser.vouches {
			t.Errorf("%s: %+v; want the browser to vouch: %t", browser.name, first.Counts, browser.vouches)
		}
	}
}

func signed(count int) (batch []op.Signature) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	for i := range count {
		message := fmt.Append(nil, i)
		batch = append(batch, op.Signature{Key: op.KeyOf(key), Value: [64]byte(ed25519.Sign(key, message)), Message: message})
	}
	return batch
}

func TestRemembersWhatABootNeeded(t *testing.T) {
	batch := signed(4)
	first := New(hostOf(exact), nil)
	first.Verify(batch)
	if want := (Counts{WebCrypto: 4}); first.Counts != want {
		t.Errorf("first boot: got %+v, want %+v", first.Counts, want)
	}
	remembered := first.Take()
	if len(first.Take()) > 0 {
		t.Error("the digests were taken twice")
	}

	remembered[0] ^= 1
	otherMessage, otherKey := batch[1], batch[1]
	otherMessage.Message = []byte("forged")
	otherKey.Key[0] ^= 1
	second := New(hostOf(exact), append(remembered, "torn"...))
	got := second.Verify([]op.Signature{batch[0], batch[1], otherMessage, otherKey})
	if want := (Counts{Remembered: 1, WebCrypto: 1, Wasm: 2}); second.Counts != want || !slices.Equal(got, []bool{true, true, false, false}) {
		t.Errorf("second boot: got %v with %+v, want two valid and %+v", got, second.Counts, want)
	}
	remembered[0] ^= 1
	if kept := second.Take(); !bytes.Equal(kept, remembered[:2*sha256.Size]) {
		t.Errorf("the second boot keeps %x, want the two digests that it needed", kept)
	}
}

func TestMemoryIsBounded(t *testing.T) {
	var all []byte
	v := New(nil, nil)
	for i := range uint32(maxRemembered + 1) {
		var d digest
		binary.BigEndian.PutUint32(d[:], i)
		v.remember(d)
		all = append(all, d[:]...)
	}
	kept, loaded := len(v.Take())/sha256.Size, len(New(nil, all).known)
	if kept != maxRemembered || loaded != maxRemembered {
		t.Errorf("kept %d and loaded %d digests, want %d", kept, loaded, maxRemembered)
	}
	if !v.Verify(signed(1))[0] {
		t.Error("a full verifier refuses a valid signature")
	}
}
