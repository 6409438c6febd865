package scenarios

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// Bounds of a group of servers. Every node keeps a connection to every signaling service.
const (
	maxServices = 8
	maxRelays   = 64
)

// nodeless tells whether the group's hosts serve connections, and run no node.
func (g *Group) nodeless() bool { return g.Signaling || g.Relay != nil }

// server tells whether the group's hosts listen at a public address.
func (g *Group) server() bool { return g.nodeless() || g.Beacon }

// signaled tells whether connections are set up as WebRTC's.
func (s *Scenario) signaled() bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Signaling })
}

// serverBounds finds what is wrong with signaling, relays and NATs.
func (s *Scenario) serverBounds() error {
	const mend = "it needs signaling: add a group with signaling: true"
	switch {
	case s.signaled():
	case s.Network.NAT != netsim.NATShares{}:
		return fmt.Errorf("network.nat: %s", mend)
	case s.Network.Connections != 0:
		return fmt.Errorf("network.connections: %s", mend)
	case s.Node.Strangers:
		return fmt.Errorf("node.strangers: %s", mend)
	}
	err := count("network.connections", s.Network.Connections, 0, maxNodes)
	for i, g := range s.Groups {
		at := fmt.Sprintf("groups[%d]", i)
		switch r := g.Relay; {
		case s.signaled() && !g.nodeless() && (s.kernel(g) < 3 || cmp.Or(g.Then, 3) < 3):
			return fmt.Errorf("%s.kernel: those before 3 know no signaling: set it, or node.kernel, to 3", at)
		case g.nodeless() && (g.Role != "" || g.Liar != nil && !(g.Signaling && is[byzantine.Servant](g.Liar)) || g.Beacon || g.All || len(g.Spaces)+len(g.Beside) > 0):
			return fmt.Errorf("%s: signaling services and relays run no node: take role, beacon and spaces out, and any liar but a service's interceptor or divider", at)
		case r != nil && !s.signaled():
			return fmt.Errorf("%s.relay: %s", at, mend)
		case r != nil:
			err = cmp.Or(err, count(at+".count", g.Count, 1, maxRelays), count(at+".relay.circuits", r.Circuits, 0, maxNodes),
				span(at+".relay.time", r.Time, 0, maxDuration), count(at+".relay.bytes", r.Bytes, 0, 1<<30))
		}
		if g.Signaling {
			err = cmp.Or(err, count(at+".count", g.Count, 1, maxServices))
		}
	}
	return err
}

// serve finds the servers, for the world and for the nodes, and takes them out from behind their NATs.
func (b *build) serve(net *netsim.Network) {
	if !b.scenario.signaled() {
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
		if !m.group.server() || m.absent {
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
func (g *Group) serverSeat() sim.Seat {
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
		if t.Hosts[i].Nodeless = m.group.nodeless(); m.group.Signaling && m.group.Liar != nil {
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
