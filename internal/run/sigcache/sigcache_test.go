package sigcache

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/ed25519test"
)

func seed(n byte) []byte { return bytes.Repeat([]byte{n}, ed25519.SeedSize) }

func publicHalf(key ed25519.PrivateKey) ed25519.PublicKey { return key.Public().(ed25519.PublicKey) }

func eachKindOfCache(t *testing.T, test func(*testing.T, *Cache)) {
	for name, c := range map[string]*Cache{"trusting": New(), "verifying": NewVerifying(), "nil": nil} {
		t.Run(name, func(t *testing.T) { test(t, c) })
	}
}

func TestOnlyTheGenuineSignatureIsValid(t *testing.T) {
	eachKindOfCache(t, func(t *testing.T, c *Cache) {
		victim, attacker, message := c.NewKeyFromSeed(seed(1)), c.NewKeyFromSeed(seed(2)), []byte("pay 10")
		genuine := c.Sign(victim, message)
		impostor := slices.Concat(attacker.Seed(), victim[ed25519.SeedSize:])
		for _, x := range []struct {
			name               string
			key                ed25519.PublicKey
			message, signature []byte
			valid              bool
		}{
			{"genuine", publicHalf(victim), message, genuine, true},
			{"another message", publicHalf(victim), []byte("pay 99"), genuine, false},
			{"another key", publicHalf(attacker), message, genuine, false},
			{"signed by another", publicHalf(victim), message, c.Sign(attacker, message), false},
			{"signed with mismatched halves", publicHalf(victim), message, c.Sign(impostor, message), false},
			{"the same, for the seed's own key", publicHalf(attacker), message, c.Sign(impostor, message), false},
			{"a byte moved into the signature", publicHalf(victim), message[1:], slices.Concat(genuine, message[:1]), false},
		} {
			for attempt := range 2 {
				if got := c.Verify(x.key, x.message, x.signature); got != x.valid {
					t.Errorf("%s, attempt %d: want valid %t, got %t", x.name, attempt, x.valid, got)
				}
			}
		}
	})
}

func TestEdgeCasesAreDecidedAsByTheStandardLibrary(t *testing.T) {
	c := New()
	for _, v := range ed25519test.Vectors(func(_ [32]byte, attempt int) []byte { return []byte{byte(attempt)} }) {
		want := ed25519.Verify(v.Key[:], v.Message, v.Signature[:])
		if c.Verify(v.Key[:], v.Message, v.Signature[:]) != want {
			t.Errorf("%s: want valid %t", v.Name, want)
		}
	}
}

func TestCallersDoNotShareAKey(t *testing.T) {
	eachKindOfCache(t, func(t *testing.T, c *Cache) {
		clear(c.NewKeyFromSeed(seed(1)))
		if !c.NewKeyFromSeed(seed(1)).Equal(ed25519.NewKeyFromSeed(seed(1))) {
			t.Error("the key differs from that of crypto/ed25519")
		}
	})
}

func TestOnlyATrustingCacheRemembersWhatItSigns(t *testing.T) {
	for c, want := range map[*Cache]bool{New(): true, NewVerifying(): false} {
		key, message := c.NewKeyFromSeed(seed(1)), []byte("hello")
		signature := c.Sign(key, message)
		if _, known := c.valid.get(claimOf(publicHalf(key), message, signature)); known != want {
			t.Errorf("with verifiesAll %t: want known %t, got %t", c.verifiesAll, want, known)
		}
	}
}

func TestATableKeepsTwoGenerations(t *testing.T) {
	var numbers table[int, bool]
	for n := range 2*generationSize + 1 {
		numbers.put(n, true)
	}
	for n, want := range map[int]bool{generationSize - 1: false, generationSize: true, 2 * generationSize: true} {
		if _, known := numbers.get(n); known != want {
			t.Errorf("entry %d: want known %t, got %t", n, want, known)
		}
	}
}
