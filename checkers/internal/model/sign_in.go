package model

import (
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Session is a time for which one identity is signed in at a host. A repeated sign-in continues it.
type Session struct {
	Identity    decode.Key
	Life        uint32
	From, Until time.Duration
	SignIn      *Request // that began it; nil if the node signed in by itself
}

// IsConfirmed reports whether a client began the session, and was told so.
func (s Session) IsConfirmed() bool { return s.SignIn != nil && s.SignIn.FirstStatus == step.Shown }

// Sessions returns those of a host, in order.
func (b *History) Sessions(h sim.HostID) []Session { return b.sessions[h] }

// SessionAt returns who acts at a host at a time; truth.Forever stands for now. If nobody is signed in, as on a host that is
// down, the session has no identity and never begins.
func (b *History) SessionAt(h sim.HostID, at time.Duration) Session {
	for _, s := range slices.Backward(b.sessions[h]) {
		if s.From <= at && at <= s.Until {
			return s
		}
	}
	return Session{From: truth.Forever}
}

// SignedIn returns the identity that is signed in at a host now, or zero.
func (b *History) SignedIn(h sim.HostID) decode.Key { return b.SessionAt(h, truth.Forever).Identity }

// SignedInSince reports whether an identity has been signed in at a host from a time until now.
func (b *History) SignedInSince(h sim.HostID, who decode.Key, since time.Duration) bool {
	s := b.SessionAt(h, truth.Forever)
	return s.Identity == who && s.From <= since
}

// ActorAt returns the identity that was last signed in at a host by a time, or else the host's own.
func (b *History) ActorAt(h sim.HostID, at time.Duration) decode.Key {
	for _, s := range slices.Backward(b.sessions[h]) {
		if s.From <= at {
			return s.Identity
		}
	}
	return b.Truth.Host(h).Identity
}

// IdentitiesOf returns the identities whose private keys a host has had: its own, and all that signed in there.
func (b *History) IdentitiesOf(h sim.HostID) []decode.Key {
	all := []decode.Key{b.Truth.Host(h).Identity}
	for _, s := range b.sessions[h] {
		if !slices.Contains(all, s.Identity) {
			all = append(all, s.Identity)
		}
	}
	return slices.DeleteFunc(all, func(who decode.Key) bool { return who == decode.Key{} })
}

func (b *History) beginSession(e *sim.Event, who decode.Key, r *Request) {
	if open := b.SessionAt(e.Host, truth.Forever); open.Identity == who && (r == nil || open.IsConfirmed()) {
		return
	}
	b.endSession(e)
	b.sessions[e.Host] = append(b.sessions[e.Host], Session{who, e.Life, e.Key.At, truth.Forever, r})
}

func (b *History) endSession(e *sim.Event) {
	if all := b.sessions[e.Host]; len(all) > 0 {
		all[len(all)-1].Until = min(all[len(all)-1].Until, e.Key.At)
	}
}

// signIn records the identity with which a client signs in at a host.
func (b *History) signIn(e *sim.Event, r *Request) {
	var m struct {
		Seed []byte `cbor:"seed"`
	}
	if cbor.Unmarshal(r.Body, &m) == nil && len(m.Seed) == ed25519.SeedSize {
		b.beginSession(e, decode.ToKey(b.Truth.Signatures.NewKeyFromSeed(m.Seed).Public().(ed25519.PublicKey)), r)
	}
}

// signInAtBoot records who is signed in after a boot: nobody, unless the host runs services or may vote on checkpoints.
func (b *History) signInAtBoot(e *sim.Event) {
	const firstSchema = 4
	b.endSession(e)
	if t := b.Truth.Host(e.Host); t.Service && truth.SchemaIn(t, e.Life) >= firstSchema {
		b.beginSession(e, t.Identity, nil)
	}
	hasCheckpoints := func(id [32]byte) bool { return b.SpaceByID[id] != nil && b.SpaceByID[id].HasCheckpoints() }
	if t := b.Truth.Host(e.Host); t.Beacon && slices.ContainsFunc(t.Spaces, hasCheckpoints) {
		b.beginSession(e, t.Identity, nil)
	}
}

// DeviceChange is an operation that a host signed with another device key than the operations on its disk.
type DeviceChange struct {
	*Operation
	Former         decode.Key
	MayHaveLostKey bool // a fault may have taken the former key from the disk
}
