package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// RoundFits tells whether a round has the time for a wait, a dial, a greeting and so many turns: each a question, two strict commits and the answer.
func (t Index) RoundFits(server, client sim.HostID, turns int, wait time.Duration) bool {
	if !t.Host(server).Beacon {
		wait += t.Net.Setup
	}
	latency, crossings := t.Net.Between(server, client), 4+2*turns
	rto := max(leastRTO, 4*latency)
	return wait+time.Duration(crossings)*(latency+t.Node.StepCPU)+time.Duration(2*turns)*t.Node.DiskStrict+time.Duration(MaxResends(&t.Net, crossings))*rto <= t.Node.Round
}

// leastRTO is that of a reliable channel between near hosts; between others it is two round trips.
const leastRTO = 200 * time.Millisecond

// Severed tells whether one cut kept a server from a client all the time between two instants.
func (t Index) Severed(client, server sim.HostID, from, to time.Duration) bool {
	for i := range t.near(client, server) {
		w := t.Faults[i]
		if w.Begin < from && w.End > to && slices.Contains([]string{"partition", "partial-partition", "offline"}, w.Kind) && t.Reach[i].Parts(client, server) {
			return true
		}
	}
	return false
}

// Reachable tells whether nothing stood between an honest server and a client between two instants, nor so shortly before that the dial
// under way and the wait for the next might not be over. A beacon whose disk was harmed needs two rounds more, and the other beacons.
func (t Index) Reachable(server, client sim.HostID, from, to time.Duration) bool {
	redial := t.Net.DialMax + t.Node.BackoffMax
	for i := range t.near(client, server) {
		w := t.Faults[i]
		if w.Begin > to || !t.Reach[i].Parts(client, server) {
			continue
		}
		if (w.Kind == "lost-disk" || w.Kind == "bad-disk") && t.Reach[i].Parts(server, server) {
			w.End = t.lull(w.End, 2*t.Node.Round) + 2*t.Node.Round
		}
		if w.End+redial >= from {
			return false
		}
	}
	return t.Host(server).Honest && t.Host(server).Protocol >= 3
}

// lull is the first instant, from one on, after which no fault is open for a time.
func (t Index) lull(from, length time.Duration) time.Duration {
	for _, w := range t.Faults {
		if w.Begin < from+length && w.End > from {
			return t.lull(w.End, length)
		}
	}
	return from
}
