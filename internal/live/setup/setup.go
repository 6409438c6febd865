// Package setup holds what a real node, in a tab or a beacon, needs before it boots. Drivers and replay derive the node's
// configuration from it alone, so that a recording repeats exactly.
package setup

import (
	"crypto/ed25519"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/run/jobinput"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Service is the address of the first signaling service. A driver connects a Dial of a service over WebSocket.
const Service step.Addr = 1

// FirstAssigned is the lowest address that is not a server's own.
const FirstAssigned step.Addr = 16

// Server is one of a space's servers, each of which has a signaling service.
type Server struct {
	Service step.Addr `json:"service"`
	URL     string    `json:"url"`
}

// Admission is what a server gives to a node that presents an invitation. In JSON, bytes are in base64.
type Admission struct {
	Name        string      `json:"name"`        // of the space, for people
	Space       []byte      `json:"space"`       // its id
	Genesis     []byte      `json:"genesis"`     // its first operation
	Beacons     []step.Addr `json:"beacons"`     // its initial placement, and the node's contacts
	Address     step.Addr   `json:"address"`     // assigned to the node's address key
	Certificate []byte      `json:"certificate"` // of that assignment
	Issuer      []byte      `json:"issuer"`      // the public key that signs certificates
	ICEServers  []string    `json:"ice_servers"` // see ParseICEServer

	Servers []Server  `json:"servers,omitempty"` // all of them, if the space has more than one
	From    step.Addr `json:"from,omitempty"`    // the service of the one that sent this, if that is not Service
	Quota   uint64    `json:"quota,omitempty"`   // of the charter, for people
	Kind    Kind      `json:"kind,omitempty"`    // of a space that a member has founded
	Escrow  []byte    `json:"escrow,omitempty"`  // of such a space, from its first server; see ReturnRequest

	Files FileLimits `json:"files,omitzero"` // of the server that sent this
}

// Services returns the addresses of the space's signaling services.
func (a *Admission) Services() []step.Addr {
	if len(a.Servers) == 0 {
		return []step.Addr{Service}
	}
	var all []step.Addr
	for _, s := range a.Servers {
		all = append(all, s.Service)
	}
	return all
}

// Setup is an admission with the node's own secrets and abilities.
type Setup struct {
	Admission
	AddressSeed []byte `json:"address_seed"` // of the key that signs session descriptions

	Beacon     bool `json:"beacon,omitempty"`
	FirstStart bool `json:"first_start,omitempty"` // the beacon has never served

	// A server's node has the seed of an identity, under which it keeps time, and as a beacon votes, if the charter names that.
	Identity   []byte `json:"identity,omitempty"`
	Aggregates bool   `json:"aggregates,omitempty"` // it also runs the applications' services, such as the Hub's digests

	Update *Update `json:"update,omitempty"` // the node runs within a launcher
	Leaf   bool    `json:"leaf,omitempty"`   // the user keeps the node out of the mesh; see node.Config

	// The jobs that the host can run. See node.Config.
	Profile string                     `json:"profile,omitempty"`
	Kernels map[string]step.KernelInfo `json:"kernels,omitempty"`
	Models  map[string][32]byte        `json:"models,omitempty"`
	Agents  map[string][32]byte        `json:"agents,omitempty"`
}

// Config returns the configuration of a node of the newest release.
func (s *Setup) Config() (node.Config, error) {
	fields := []field{{"space", s.Space}, {"issuer", s.Issuer}, {"address_seed", s.AddressSeed}}
	if s.Identity != nil {
		fields = append(fields, field{"identity", s.Identity})
	}
	err := checkKeys(fields...)
	if err != nil {
		return node.Config{}, err
	}
	if len(s.Servers) > MaxServers {
		return node.Config{}, fmt.Errorf("servers: %d, want at most %d", len(s.Servers), MaxServers)
	}
	placement := replica.Placement{Beacons: s.Beacons, Acks: len(s.Beacons)/2 + 1}
	if err := placement.Check(); err != nil {
		return node.Config{}, err
	}
	if err := s.checkSignatures(); err != nil {
		return node.Config{}, err
	}
	if err := s.Files.Check(); err != nil {
		return node.Config{}, err
	}
	release := kernel.Release(wire.Newest)
	cfg := node.Config{
		Store: op.NewStore(storeBytes), Kernel: release, Self: s.Address, Leaf: s.Leaf,
		Spaces: []node.Space{{Genesis: s.Genesis, Contacts: s.Beacons}},
		Fanout: fanout, Period: release.Timing().GossipPeriod, Heads: heads, Receipts: receipts, Jobs: jobs,
		Membership: overlay.Membership{Active: activeView, Passive: passiveView, Cycle: release.Timing().ShuffleCycle}, RollbackWindow: -1,
		Profile: s.Profile, Kernels: jobinput.WithChecks(s.Kernels), Models: s.Models, Agents: s.Agents, Files: node.FileLimits(s.Files),
		Signaling: overlay.Signaling{Services: s.Services(), Address: overlay.Address{
			Key: ed25519.NewKeyFromSeed(s.AddressSeed), Issuer: op.Key(s.Issuer), Self: s.Address, Certificate: s.Certificate,
		}},
		Replication: node.Replication{Placements: map[op.SpaceID]replica.Placement{op.SpaceID(s.Space): placement}},
	}
	if s.Beacon {
		cfg.Degree, cfg.Replication.Beacon, cfg.Replication.FirstStart = beaconDegree, s.Address, s.FirstStart
		cfg.Replication.VoterIdentity = s.Identity
	}
	cfg.Timekeeper = s.Identity
	if s.Aggregates {
		cfg.ServiceIdentity = s.Identity
	}
	return cfg, nil
}

// checkSignatures verifies the genesis, on which a node would panic, and the certificate, without which no peer answers.
func (s *Setup) checkSignatures() error {
	genesis, err := OpenGenesis(s.Genesis)
	if err != nil {
		return err
	}
	if op.SpaceOf(genesis.Args) != op.SpaceID(s.Space) {
		return errors.New("genesis: it is not the first operation of the space")
	}
	if !overlay.Certified(op.Key(s.Issuer), s.Address, op.KeyOf(ed25519.NewKeyFromSeed(s.AddressSeed)), s.Certificate) {
		return errors.New("certificate: the issuer did not sign it for this address and address_seed")
	}
	return nil
}

// MaxServers limits the servers of a space. Each has a beacon and a signaling service.
const MaxServers = 5

const storeBytes = 64 << 20 // the cache of decoded operations

// The simulator's defaults, so that its verdicts and figures apply. A test compares them with what a scenario builds.
const (
	fanout       = 4
	receipts     = 2 // in a space with beacons this only sets the least number of links
	heads        = 2
	activeView   = 5
	passiveView  = 30
	jobs         = 2
	beaconDegree = 1 << 16
)
