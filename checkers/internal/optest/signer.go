// Package optest writes and signs operations for the checkers' tests. It uses generic CBOR and none of the node's code.
package optest

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// KeyFromName derives a private key from a name.
func KeyFromName(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

// PublicKey returns the public half of a key.
func PublicKey(k ed25519.PrivateKey) decode.Key { return decode.Key(k.Public().(ed25519.PublicKey)) }

// Op is a signed operation, with the clock that its children need.
type Op struct {
	ID    decode.Key
	Bytes []byte
	Clock uint64
}

// Signer writes the chain of one device.
type Signer struct {
	Identity, Device ed25519.PrivateKey
	Incarnation, Seq uint64
	Prev             *Op
	Spoil            func(h map[int]any)                   // changes the next header before it is signed
	Forge            func(header, body, signature *[]byte) // changes the next operation's parts after it is signed
	Schema           uint64
}

// NewSigner returns a signer whose identity and device keys derive from a name.
func NewSigner(name string) *Signer {
	return &Signer{Identity: KeyFromName(name), Device: KeyFromName(name + "'s device"), Incarnation: 7, Schema: 1}
}

// ID returns the signer's identity.
func (p *Signer) ID() decode.Key { return PublicKey(p.Identity) }

// Write signs the next operation of the chain.
func (p *Signer) Write(space decode.Key, kind string, args any, mutations []any, deps ...*Op) *Op {
	b := map[int]any{0: kind}
	if args != nil {
		b[2] = args
	}
	if len(mutations) > 0 {
		b[1] = mutations
	}
	body := decode.Encode(b)
	hash := sha256.Sum256(body)
	device := PublicKey(p.Device)
	p.Seq++
	clock := uint64(0)
	h := map[int]any{0: 1, 1: space[:], 2: device[:], 3: p.Incarnation, 4: p.Seq, 8: p.Schema, 9: 1234, 10: hash[:]}
	if p.Prev != nil {
		h[5], clock = p.Prev.ID[:], p.Prev.Clock
	} else {
		who := p.ID()
		h[11], h[12] = who[:], ed25519.Sign(p.Identity, append([]byte("lgos-device-1"), device[:]...))
	}
	var ids [][]byte
	for _, d := range deps {
		if d != p.Prev {
			ids = append(ids, d.ID[:])
			clock = max(clock, d.Clock)
		}
	}
	if slices.SortFunc(ids, bytes.Compare); len(ids) > 0 {
		h[6] = ids
	}
	h[7] = clock + 1
	if p.Spoil != nil {
		p.Spoil(h)
		p.Spoil = nil
	}
	header := decode.Encode(h)
	signature := ed25519.Sign(p.Device, append([]byte("lgos-op-1"), header...))
	if p.Forge != nil {
		p.Forge(&header, &body, &signature)
		p.Forge = nil
	}
	w := &Op{sha256.Sum256(header), decode.Encode([]any{header, body, signature}), clock + 1}
	p.Prev = w
	return w
}

// Genesis signs the genesis of a new space as the next operation of the chain, and returns it with the space's id.
func (p *Signer) Genesis(name string, roles map[*Signer]int) (decode.Key, *Op) {
	return p.GenesisWith(name, roles, nil)
}

// GenesisWith is Genesis with further arguments, such as secrecy or timekeepers.
func (p *Signer) GenesisWith(name string, roles map[*Signer]int, extra map[int]any) (decode.Key, *Op) {
	var members [][2]any
	byID := func(a, b *Signer) int {
		x, y := a.ID(), b.ID()
		return bytes.Compare(x[:], y[:])
	}
	for _, q := range slices.SortedFunc(maps.Keys(roles), byID) {
		who := q.ID()
		members = append(members, [2]any{who[:], roles[q]})
	}
	args := map[int]any{0: name, 1: make([]byte, 16), 2: members}
	maps.Copy(args, extra)
	space := sha256.Sum256(append([]byte("lgos-space-1"), decode.Encode(args)...))
	return space, p.Write(space, "space.create", args, nil)
}

// Grant returns the arguments of a rights.grant operation.
func Grant(role int, who ...*Signer) map[int]any { return map[int]any{0: Names(who), 1: role} }

// Revoke returns the arguments of a rights.revoke operation.
func Revoke(who ...*Signer) map[int]any { return map[int]any{0: Names(who)} }

// Names returns the identities of some signers, ascending.
func Names(who []*Signer) [][]byte {
	var ids [][]byte
	for _, p := range who {
		k := p.ID()
		ids = append(ids, k[:])
	}
	slices.SortFunc(ids, bytes.Compare)
	return ids
}
