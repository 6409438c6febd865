package scenarios

import (
	"crypto/ed25519"
	"crypto/sha256"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// isServer tells whether the group's hosts listen at a public address.
func isServer(g *Group) bool { return spec.Nodeless(g) || g.Beacon }

// serve finds the servers, for the world and for the nodes, and takes them out from behind their NATs.
func (b *build) serve(net *netsim.Network) {
	if !spec.Signaled(&b.scenario) {
		return
	}
	b.webRTC = &sim.WebRTC{Limit: b.scenario.Network.Connections}
	b.signaling.KeyOf = func(a step.Addr) op.Key {
		if h := int(sim.HostOf(a)); h >= 1 && h <= len(b.addresses) {
			return op.KeyOf(b.addresses[h-1])
		}
		return op.Key{}
	}
	for _, m := range b.cast.members {
		seed := sha256.Sum256(append([]byte("address"), m.seed[:]...))
		b.addresses = append(b.addresses, ed25519.NewKeyFromSeed(seed[:]))
		if !isServer(m.group) || m.absent {
			continue
		}
		net.SetNAT(m.host, netsim.Open)
		b.webRTC.Servers.Add(m.host)
		b.signaling.Servers = append(b.signaling.Servers, sim.AddrOf(m.host))
		if m.group.Signaling {
			b.signaling.Services = append(b.signaling.Services, sim.AddrOf(m.host))
		}
		if m.group.Relay != nil {
			r := *m.group.Relay
			r.Host = m.host
			b.webRTC.Relays = append(b.webRTC.Relays, r)
		}
	}
}

// serverSeat seats a host without a node. As with one that is absent, the judges of honest nodes pass it by.
func serverSeat(g *Group) sim.Seat {
	if g.Signaling {
		return sim.Seat{Liar: "signaling", New: func(uint32) sim.Process { return new(overlay.Service) }}
	}
	return sim.Seat{Liar: "relay", New: func(uint32) sim.Process { return nobody{} }}
}

// signalFigures adds what signaling and relays take.
func (b *build) signalFigures(t *checkers.Truth) {
	if b.webRTC == nil {
		return
	}
	t.Signals = checkers.SignalFigures{RedialMin: 500 * time.Millisecond, RedialMax: 4 * time.Second, Renewal: 10 * time.Second, Lease: 90 * time.Second}
	for _, r := range b.webRTC.Relays {
		t.Signals.Relays = append(t.Signals.Relays, r.Host)
	}
	for _, a := range b.signaling.Services {
		t.Signals.Services = append(t.Signals.Services, sim.HostOf(a))
	}
	for i, m := range b.cast.members {
		if t.Hosts[i].Nodeless = spec.Nodeless(m.group); m.group.Signaling && m.group.Liar != nil {
			t.Signals.Lying = append(t.Signals.Lying, m.host)
		}
	}
	n := &t.Net
	n.Setup = 6 * n.Latency       // offer and answer by a service, and the wish for a circuit
	if len(b.webRTC.Relays) > 0 { // a packet may cross two links
		n.Latency, n.RTO, n.Loss = 2*n.Latency, 2*n.RTO, min(1, 2*n.Loss)
	}
	n.Setup += 2 * sim.SetupTrips * n.Latency
	n.DialMax += sim.SetupMax
}
