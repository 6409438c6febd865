//go:build !wasm

package live

import (
	"cmp"
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math"
	"sync/atomic"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The first server's own addresses. Each further server has the next two, for its signaling service and its beacon.
const (
	beaconAddress step.Addr = setup.Service + 1 + iota
	ownerAddress
	gatewayAddress
)

// serviceOf returns the address of a server's signaling service. Servers count from 0.
func serviceOf(server int) step.Addr {
	if server == 0 {
		return setup.Service
	}
	return gatewayAddress + step.Addr(2*server-1)
}

func beaconOf(server int) step.Addr { return serviceOf(server) + 1 }

const secretBytes = 32

// secret is a seed from which keys derive.
type secret []byte

func newSecret() secret {
	s := make(secret, secretBytes)
	rand.Read(s)
	return s
}

// derive returns 32 secret bytes for a purpose.
func (s secret) derive(purpose string) []byte {
	mac := hmac.New(sha256.New, s)
	mac.Write([]byte("lgos-live-1 " + purpose))
	return mac.Sum(nil)
}

func (s secret) publicKey(purpose string) op.Key {
	return op.KeyOf(ed25519.NewKeyFromSeed(s.derive(purpose)))
}

// space is what every server of a space knows. With it a server assigns addresses, but can neither grant a role nor read.
type space struct {
	op.Founding
	id      op.SpaceID
	genesis []byte
	kind    setup.Kind
	issuer  secret         // from which the issuer's key and the addresses derive
	servers []setup.Server // nil if there is only one
	escrow  []byte         // only the first server has it, of a founded space

	renamed atomic.Pointer[string] // likewise, once its founder has replaced the name in the genesis
}

func (s *space) name() string { return *cmp.Or(s.renamed.Load(), &s.Name) }

func (s *space) isCalled(name string, kind setup.Kind) bool {
	return s.name() == name && s.kind == kind
}

// founder returns the owner in the genesis.
func (s *space) founder() op.Key { return s.Members[0].Identity }

func newSpace(genesis []byte, kind setup.Kind, issuer secret, servers []setup.Server) (*space, error) {
	first, err := setup.OpenGenesis(genesis)
	if err != nil {
		return nil, err
	}
	founding, _ := op.FoundingOf(first.Args) // OpenGenesis has checked them
	return &space{Founding: founding, id: op.SpaceOf(first.Args), genesis: genesis, kind: kind, issuer: issuer, servers: servers}, nil
}

func (s *space) beacons() []step.Addr {
	beacons := []step.Addr{beaconAddress}
	for server := 1; server < len(s.servers); server++ {
		beacons = append(beacons, beaconOf(server))
	}
	return beacons
}

// addressOf assigns an address by a keyed hash. So a server needs no table, and nobody can search offline for a key that
// takes another node's address.
func (s *space) addressOf(key op.Key) step.Addr {
	hash := binary.BigEndian.Uint64(s.issuer.derive(fmt.Sprintf("address %x", key[:])))
	return setup.FirstAssigned + step.Addr(hash%uint64(math.MaxUint32-setup.FirstAssigned))
}

func (s *space) admission(addr step.Addr, key op.Key, iceServers []string) setup.Admission {
	issuer := ed25519.NewKeyFromSeed(s.issuer.derive("issuer"))
	public := op.KeyOf(issuer)
	return setup.Admission{
		Name: s.name(), Space: s.id[:], Genesis: s.genesis, Beacons: s.beacons(), Address: addr,
		Certificate: overlay.Certify(issuer, addr, key), Issuer: public[:], ICEServers: append([]string{}, iceServers...),
		Servers: s.servers, Quota: s.Quota, Kind: s.kind, Escrow: s.escrow,
	}
}
