package model

import (
	"crypto/ed25519"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// signIn records the identity with which a client signs in at a host.
func (b *History) signIn(h sim.HostID, body []byte) {
	var m struct {
		Seed []byte `cbor:"seed"`
	}
	if cbor.Unmarshal(body, &m) == nil && len(m.Seed) == ed25519.SeedSize {
		b.SignedIn[h] = decode.ToKey(ed25519.NewKeyFromSeed(m.Seed).Public().(ed25519.PublicKey))
	}
}

// signInAtBoot records who is signed in after a boot: nobody, unless the host runs services or may vote on checkpoints.
func (b *History) signInAtBoot(h sim.HostID, life uint32) {
	const firstSchema = 4
	delete(b.SignedIn, h)
	if t := b.Truth.Host(h); t.Service && truth.SchemaIn(t, life) >= firstSchema {
		b.SignedIn[h] = t.Identity
	}
	hasCheckpoints := func(id [32]byte) bool { return b.SpaceByID[id] != nil && b.SpaceByID[id].HasCheckpoints() }
	if t := b.Truth.Host(h); t.Beacon && slices.ContainsFunc(t.Spaces, hasCheckpoints) {
		b.SignedIn[h] = t.Identity
	}
}

// DeviceChange is an operation that a host signed with another device key than the operations on its disk.
type DeviceChange struct {
	*Operation
	Former decode.Key
}
