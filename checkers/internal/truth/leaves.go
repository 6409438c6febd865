package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// BridgeTurn returns the promised time after which a leaf tries a further peer: a minute, and the next of a cycle's four ticks.
func (t Index) BridgeTurn() time.Duration { return time.Minute + t.Views.Cycle/4 }

// LeafSearch returns for how long Byzantine bridges may hold an operation up.
//
// The deadlines assume that a host has an honest one among the contacts that it dials first. A leaf keeps fewer bridges than that
// needs, and moves on through all its contacts. So it is cut off while its bridges are within a series of Byzantine contacts. Both an
// operation's author and its receiver may be such a leaf.
func (t Index) LeafSearch() time.Duration {
	var turns []int
	for i := range t.Hosts {
		if !t.Hosts[i].Leaf || !t.Hosts[i].Honest || t.Contacts == nil {
			continue
		}
		most := 0
		for _, space := range t.Spaces {
			pollsBeacon := space.Acks > 0
			if !pollsBeacon { // it has one bridge more than receipts
				most = max(most, t.longestByzantineSeries(t.Contacts(space.ID, sim.HostID(i+1)))-t.Receipts)
			}
		}
		turns = append(turns, most)
	}
	slices.Sort(turns)
	sum := 0
	for _, n := range turns[max(len(turns)-2, 0):] {
		sum += n
	}
	return time.Duration(sum) * t.BridgeTurn()
}

// longestByzantineSeries returns the most turns that can pass from a Byzantine contact on without an honest one, also from one round
// into the next.
func (t Index) longestByzantineSeries(contacts []sim.HostID) (longest int) {
	series := 0
	for _, h := range slices.Concat(contacts, contacts) {
		switch isHost := int(h) <= len(t.Hosts) && !t.Host(h).Absent; {
		case isHost && t.Host(h).Honest:
			series = 0
		case isHost || series > 0: // a dead contact takes a turn too
			series++
		}
		longest = max(longest, series)
	}
	return min(longest, len(contacts))
}
