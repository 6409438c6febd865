package scenarios

import (
	"crypto/ed25519"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// isServer reports whether a group's hosts listen on a public address.
func isServer(g *Group) bool { return spec.Nodeless(g) || g.Beacon }

// setUpServers configures signaling services, relays and beacons for the simulator and the nodes, and removes their NATs.
func (b *builder) setUpServers(net *netsim.Network) {
	if !spec.Signaled(&b.scenario) {
		return
	}
	b.webRTC = &sim.WebRTC{Limit: b.scenario.Network.Connections, CollectAfter: b.scenario.Network.CollectAfter}
	b.signaling.KeyOf = func(a step.Addr) op.Key {
		if h := int(sim.HostOf(a)); h >= 1 && h <= len(b.addresses) {
			return op.KeyOf(b.addresses[h-1])
		}
		return op.Key{}
	}
	for _, m := range b.layout.hosts {
		seed := sha256.Sum256(append([]byte("address"), m.seed[:]...))
		b.addresses = append(b.addresses, ed25519.NewKeyFromSeed(seed[:]))
		if !isServer(m.group) || m.absent {
			continue
		}
		net.SetNAT(m.host, netsim.Open)
		b.webRTC.Servers.Add(m.host)
		b.signaling.Servers = append(b.signaling.Servers, sim.AddrOf(m.host))
		if m.group.Signaling {
			b.webRTC.Signaling.Add(m.host)
			b.signaling.Services = append(b.signaling.Services, sim.AddrOf(m.host))
		}
		if m.group.Relay != nil {
			r := *m.group.Relay
			r.Host = m.host
			b.webRTC.Relays = append(b.webRTC.Relays, r)
		}
	}
}

// serverProcess returns the process of a host that runs no node. Liar is set, as for an absent host, so that the checkers
// of honest nodes skip it.
func serverProcess(g *Group) sim.Seat {
	if g.Signaling {
		return sim.Seat{Liar: "signaling", New: func(uint32) sim.Process { return new(overlay.Service) }}
	}
	return sim.Seat{Liar: "relay", New: func(uint32) sim.Process { return idleProcess{} }}
}

// addSignalingTruth adds the servers, and the delays that they cause, to the checkers' ground truth.
func (b *builder) addSignalingTruth(t *checkers.Truth) {
	if b.webRTC == nil {
		return
	}
	timing := spec.Timing()
	t.Signals = checkers.SignalFigures{
		RedialMin: timing.SignalRedialMin, RedialMax: timing.SignalRedialMax, Renewal: timing.SignalRenewal, Lease: timing.SignalLease,
	}
	for _, r := range b.webRTC.Relays {
		t.Signals.Relays = append(t.Signals.Relays, r.Host)
		t.Signals.LimitsCircuits = t.Signals.LimitsCircuits || r.Time > 0 || r.Bytes > 0
	}
	for _, a := range b.signaling.Services {
		t.Signals.Services = append(t.Signals.Services, sim.HostOf(a))
	}
	for i, m := range b.layout.hosts {
		if t.Hosts[i].Nodeless = spec.Nodeless(m.group); m.group.Signaling && m.group.Liar != nil {
			t.Signals.Lying = append(t.Signals.Lying, m.host)
		}
	}
	n := &t.Net
	n.Setup = 6 * n.Latency       // offer and answer through a service, and the request for a relay circuit
	if len(b.webRTC.Relays) > 0 { // a packet may cross two links
		n.Latency, n.RTO, n.Loss = 2*n.Latency, 2*n.RTO, min(1, 2*n.Loss)
	}
	n.Setup += sim.OfferTime + sim.AnswerTime + 2*sim.SetupTrips*n.Latency
	n.DialMax += sim.SetupMax
}
