package model

import (
	"crypto/ed25519"
	"errors"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/run/sigcache"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestForgeriesFailDespiteTheSharedCache signs through the cache that nodes and checkers share. If that trusted a key with
// mismatched halves, both would accept the forgery, and no run would fail.
func TestForgeriesFailDespiteTheSharedCache(t *testing.T) {
	impostorOf := func(victim ed25519.PrivateKey) ed25519.PrivateKey {
		return slices.Concat(optest.KeyFromName("attacker").Seed(), victim[ed25519.SeedSize:])
	}
	victim := optest.NewSigner("victim")
	for _, c := range []struct {
		name             string
		identity, device ed25519.PrivateKey
		forged           bool
	}{
		{"genuine", victim.Identity, victim.Device, false},
		{"forged operation", victim.Identity, impostorOf(victim.Device), true},
		{"forged certificate", impostorOf(victim.Identity), victim.Device, true},
	} {
		cache, store := sigcache.New(), op.NewStore(1<<20)
		store.UseEd25519(cache)
		signer := optest.NewSigner("victim")
		signer.Spoil = func(h map[int]any) {
			const certificateField = 12
			certificate := store.Certify(c.identity, op.KeyOf(victim.Device))
			h[certificateField] = certificate[:]
		}
		signer.Forge = func(header, _, signature *[]byte) {
			*signature = cache.Sign(c.device, append([]byte("lgos-op-1"), *header...))
		}
		parent := &optest.Op{ID: decode.Key{1}, Clock: 1}
		encoded := signer.Write(decode.Key{2}, "graph.edit", nil, []any{[]any{0, "note"}}, parent).Bytes

		var want, byNode string
		if c.forged {
			want = step.RefuseSignature
		}
		_, err := store.Open(encoded)
		if refusal, refused := errors.AsType[*op.Refusal](err); refused {
			byNode = refusal.Reason
		}
		byCheckers := newTestHistory(&truth.Truth{Signatures: cache}).OpenOp(encoded).RefuseReason
		if byNode != want || byCheckers != want {
			t.Errorf("%s: want the refusal %q, got %q from the node and %q from the checkers", c.name, want, byNode, byCheckers)
		}
	}
}
