// Package setup holds what a real node, in a tab or a beacon, needs before it boots. Drivers and replay derive the node's
// configuration from it alone, so that a recording repeats exactly.
package setup

import (
	"crypto/ed25519"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Service is the address of the signaling service. A driver connects a Dial of it over WebSocket.
const Service step.Addr = 1

// Admission is what a server gives to a node that presents an invitation. In JSON, bytes are in base64.
type Admission struct {
	Name        string      `json:"name"`        // of the space, for people
	Space       []byte      `json:"space"`       // its id
	Genesis     []byte      `json:"genesis"`     // its first operation
	Beacons     []step.Addr `json:"beacons"`     // its initial placement, and the node's contacts
	Address     step.Addr   `json:"address"`     // assigned to the node's address key
	Certificate []byte      `json:"certificate"` // of that assignment
	Issuer      []byte      `json:"issuer"`      // the public key that signs certificates
	ICEServers  []string    `json:"ice_servers"` // STUN and TURN URLs
}

// Setup is an admission with the node's own secrets and abilities.
type Setup struct {
	Admission
	AddressSeed []byte `json:"address_seed"` // of the key that signs session descriptions

	Beacon     bool `json:"beacon,omitempty"`
	FirstStart bool `json:"first_start,omitempty"` // the beacon has never served

	// The jobs that the host can run. See node.Config.
	Profile string                     `json:"profile,omitempty"`
	Kernels map[string]step.KernelInfo `json:"kernels,omitempty"`
	Models  map[string][32]byte        `json:"models,omitempty"`
	Agents  map[string][32]byte        `json:"agents,omitempty"`
}

// Config returns the configuration of a node of the newest release.
func (s *Setup) Config() (node.Config, error) {
	for _, f := range []struct {
		name  string
		value []byte
	}{{"space", s.Space}, {"issuer", s.Issuer}, {"address_seed", s.AddressSeed}} {
		if len(f.value) != 32 {
			return node.Config{}, fmt.Errorf("%s: %d bytes, want 32", f.name, len(f.value))
		}
	}
	placement := replica.Placement{Beacons: s.Beacons, Acks: len(s.Beacons)/2 + 1}
	if err := placement.Check(); err != nil {
		return node.Config{}, err
	}
	cfg := node.Config{
		Store: op.NewStore(storeBytes), Kernel: kernel.Release(wire.Newest), Self: s.Address,
		Spaces: []node.Space{{Genesis: s.Genesis, Contacts: s.Beacons}},
		Fanout: fanout, Period: period, Receipts: 1, RollbackWindow: -1,
		Profile: s.Profile, Kernels: s.Kernels, Models: s.Models, Agents: s.Agents,
		Signaling: overlay.Signaling{Services: []step.Addr{Service}, Address: overlay.Address{
			Key: ed25519.NewKeyFromSeed(s.AddressSeed), Issuer: op.Key(s.Issuer), Self: s.Address, Certificate: s.Certificate,
		}},
		Replication: node.Replication{Placements: map[op.SpaceID]replica.Placement{op.SpaceID(s.Space): placement}},
	}
	if s.Beacon {
		cfg.Degree, cfg.Replication.Beacon, cfg.Replication.FirstStart = beaconDegree, s.Address, s.FirstStart
	}
	return cfg, nil
}

const (
	storeBytes   = 64 << 20 // the cache of decoded operations
	fanout       = 4
	period       = 2 * time.Second
	beaconDegree = 256
)
