package truth

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Each end of a new connection waits for one round trip, and the transport fails it after a fixed time. Two hosts whose median round
// trip exceeds that connect only by luck, whatever their nodes do. That matters only if no chain of honest replicas leads from one to
// the other, since a Byzantine one need not forward anything. Such a split is a partition that may never heal, so the hosts outside
// its largest part count as under a lasting fault: they are outside the core.

// SkipTooFar is the reason to skip a case that needs a connection over such a distance.
const SkipTooFar = "hosts too far apart to connect"

// TooFarApart reports whether two hosts are so far apart that no node could be sure to open a connection between them.
func (t Index) TooFarApart(a, b sim.HostID) bool {
	return t.Net.DialsTimeOut != nil && t.Net.DialsTimeOut(a, b)
}

// CutOffByDistance returns the honest replicas of a space that distance keeps from the largest group of those that can reach each other.
func (t Index) CutOffByDistance(space [32]byte) []sim.HostID { return t.faultIndex().cutOff[space] }

// indexDistances adds the hosts that distance cuts off to those on which a fault lasts. The latter forward nothing either.
func (t Index) indexDistances(x *faultIndex) {
	if t.Net.DialsTimeOut == nil {
		return
	}
	var spaces [][32]byte
	replicas := map[[32]byte][]sim.HostID{}
	for i := range t.Hosts {
		if !t.Hosts[i].Honest || x.outside.Has(i+1) {
			continue
		}
		for _, space := range t.Hosts[i].Spaces {
			if replicas[space] == nil {
				spaces = append(spaces, space)
			}
			replicas[space] = append(replicas[space], sim.HostID(i+1))
		}
	}
	x.cutOff = map[[32]byte][]sim.HostID{}
	for _, space := range spaces {
		x.cutOff[space] = t.cutOffAmong(space, replicas[space])
		for _, h := range x.cutOff[space] {
			x.outside.Add(int(h))
		}
	}
}

// cutOffAmong returns those of some replicas that are outside their largest group. It returns none if only a fixed topology splits them.
func (t Index) cutOffAmong(space [32]byte, hosts []sim.HostID) (cutOff []sim.HostID) {
	isLinked := func(a, b sim.HostID) bool {
		return t.Links == nil || t.Host(a).Beacon || t.Host(b).Beacon || slices.Contains(t.Links(space, a), b)
	}
	isBlocked := false
	canConnect := func(a, b sim.HostID) bool {
		if !isLinked(a, b) {
			return false
		}
		isTooFar := t.TooFarApart(a, b)
		isBlocked = isBlocked || isTooFar
		return !isTooFar
	}
	var largest []sim.HostID
	for rest := hosts; len(rest) > 0; {
		var group []sim.HostID
		group, rest = splitOffGroup(rest, canConnect)
		if len(group) > len(largest) {
			largest, group = group, largest
		}
		cutOff = append(cutOff, group...)
	}
	if !isBlocked {
		return nil
	}
	return cutOff
}

// splitOffGroup returns the hosts that the first one can reach by way of each other, and the rest. It overwrites hosts.
func splitOffGroup(hosts []sim.HostID, canConnect func(a, b sim.HostID) bool) (group, rest []sim.HostID) {
	group, rest = []sim.HostID{hosts[0]}, hosts[1:]
	for i := 0; i < len(group) && len(rest) > 0; i++ {
		unreached := rest[:0]
		for _, h := range rest {
			if canConnect(group[i], h) {
				group = append(group, h)
			} else {
				unreached = append(unreached, h)
			}
		}
		rest = unreached
	}
	return group, rest
}
