package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// RoundFits reports whether a quorum round has time for a wait, a dial, a handshake and the given number of exchanges,
// each of a request, two strict commits and a response.
func (t Index) RoundFits(server, client sim.HostID, exchanges int, wait time.Duration) bool {
	if !t.Host(server).Beacon {
		wait += t.Net.Setup
	}
	latency, crossings := t.Net.Between(server, client), 4+2*exchanges
	rto := max(minRTO, 4*latency)
	network := time.Duration(crossings)*(latency+t.Node.StepCPU) + time.Duration(MaxResends(&t.Net, crossings))*rto
	return wait+network+time.Duration(2*exchanges)*t.Node.DiskStrict <= t.Node.Round
}

// Load is a number of bytes that a connection may have to carry from some time on.
type Load struct {
	At    time.Duration
	Bytes int
}

// Queueing returns for how much of an interval congestion control may keep a connection busy with loads, which must be in
// order of time.
func (t Index) Queueing(loads []Load, from, to time.Duration) (busy time.Duration) {
	var idleAt time.Duration
	for _, l := range loads {
		begin := max(idleAt, l.At)
		idleAt = begin + t.Net.Backlog*time.Duration(l.Bytes)/step.SendCredit
		busy += max(min(idleAt, to)-max(begin, from), 0)
	}
	return busy
}

// TooFarFrom reports whether a quorum round may time out before a quorum of beacons can answer a client even once.
// That includes a client whose near beacons lasting faults take away.
func (t Index) TooFarFrom(p *Placement, client sim.HostID) bool {
	isNear := func(beacon sim.HostID) bool { return 2*t.Net.Between(beacon, client) < t.Node.Round }
	staysNear := func(beacon sim.HostID) bool { return isNear(beacon) && t.InCore(beacon) }
	return !QuorumMet(p, isNear) || QuorumMet(p, t.InCore) && !QuorumMet(p, staysNear)
}

// minRTO is the retransmission timeout of a reliable channel between nearby hosts. Between others it is two round
// trips.
const minRTO = 200 * time.Millisecond

// Severed reports whether a client was cut off from a server for the whole of an interval, also by way of the relays.
func (t Index) Severed(client, server sim.HostID, from, to time.Duration) bool {
	bridges := func(relay sim.HostID) bool {
		return !t.isPathCut(client, relay, from, to) && !t.isPathCut(relay, server, from, to)
	}
	return t.isPathCut(client, server, from, to) && !slices.ContainsFunc(t.Signals.Relays, bridges)
}

// isPathCut reports whether a single fault cut the direct path between two hosts for the whole of an interval.
func (t Index) isPathCut(a, b sim.HostID, from, to time.Duration) bool {
	for w := range t.outages(a, b, Contact) {
		if w.Begin < from && w.End > to {
			return true
		}
	}
	return false
}

// Reachable reports whether a server is honest, speaks protocol 3, and was reachable from a client throughout an
// interval. Earlier faults must have ended long enough ago for a pending dial and the back-off to be over. A beacon
// whose disk was lost, restored or damaged needs two more fault-free rounds, to recover from the other beacons.
func (t Index) Reachable(server, client sim.HostID, from, to time.Duration) bool {
	redial := t.Net.DialMax + t.Node.BackoffMax
	failsAsRelay := func(relay sim.HostID) bool { // a client whose NAT blocks UDP needs one even for a beacon
		return !t.PathWorks(client, relay, Everything, from-redial, to) || !t.PathWorks(relay, server, Everything, from-redial, to)
	}
	if server != client && slices.ContainsFunc(t.Signals.Relays, failsAsRelay) {
		return false
	}
	if t.WasRetired(server, from, to) || t.WasRetired(client, from, to) {
		return false
	}
	for i := range t.faultsAt(client, server) {
		w := t.Faults[i]
		if w.Begin > to || !t.Reach[i].Parts(client, server) {
			continue
		}
		if t.takesMarker(w) && t.Reach[i].Parts(server, server) {
			w.End = Clock{t.faultIndex().open}.Uninterrupted(w.End, 2*t.Node.Round)
		}
		if w.End+redial >= from {
			return false
		}
	}
	return t.Host(server).Honest && t.Host(server).Protocol >= 3
}

// MayLackMarker reports whether a beacon may have had to recover from the others.
func (t Index) MayLackMarker(beacon sim.HostID) bool {
	for w := range t.outages(beacon, beacon, Everything) {
		if t.takesMarker(*w) {
			return true
		}
	}
	return false
}

// takesMarker reports whether a fault leaves a beacon without the record that its disk is intact. That is among the first
// commits of its first boot.
func (t Index) takesMarker(w sim.Window) bool {
	crashesEarly := !leaves(w.Kind, Up|WholeSteps) && w.Begin <= 2*t.Node.DiskStrict
	return crashesEarly || !leaves(w.Kind, DiskContents)
}
