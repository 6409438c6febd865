package replication

import (
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// fullBeacons returns the beacons that replicate a whole space, whether or not they are in a placement.
func (a *Availability) fullBeacons(s *model.Space) []sim.HostID {
	if a.remote.sources[s.ID] == nil {
		a.remote.sources[s.ID] = slices.DeleteFunc(slices.Clone(a.holders(s.ID)), func(h sim.HostID) bool { return !a.History.Truth.Host(h).Beacon })
	}
	return a.remote.sources[s.ID]
}

// subgraphServers returns the hosts that serve a space's priority subgraph.
func (a *Availability) subgraphServers(s *model.Space) []sim.HostID {
	return slices.Concat(a.fullBeacons(s), a.History.Truth.Spaces[s.Number].Priority.Keepers)
}

// mustHaveCaughtUp reports whether a priority beacon must have, at time at, what all replicas had at time had: it could
// reach its sources for a round after had, and its disk suffered no fault. It polls, and writes what it got, once per
// period. With long periods, the fetch between the two gets three quarters of a round.
func (a *Availability) mustHaveCaughtUp(beacon sim.HostID, s *model.Space, had, at time.Duration) bool {
	due := had + a.catchUpTime()
	return due < at && a.History.Truth.Works(beacon, truth.DiskContents|truth.DiskSpace, had, at) && a.reachesSources(beacon, s, had, due)
}

func (a *Availability) catchUpTime() time.Duration {
	n := &a.History.Truth.Node
	return max(n.Round, 2*n.GossipPeriod+n.Round*3/4)
}

// mustHaveRecovered reports whether a priority beacon must have, at time at, what all replicas had at time had, whatever
// happened to its own disk: it could catch up once all faults had ended, and no source can have lost the operation.
func (a *Availability) mustHaveRecovered(beacon sim.HostID, s *model.Space, had, at time.Duration) bool {
	damaged := func(h sim.HostID) bool {
		return !a.History.Truth.Works(h, truth.DiskContents|truth.DiskSpace, 0, at)
	}
	reconnected := a.History.Truth.Calm + a.History.Truth.Net.DialMax + a.History.Truth.Node.BackoffMax + time.Second
	return !slices.ContainsFunc(a.fullBeacons(s), damaged) && a.mustHaveCaughtUp(beacon, s, max(had, reconnected), at)
}

// reachesSources reports whether a priority beacon could reach two full beacons, or the only one, throughout an
// interval, and would get to asking them within half a round.
func (a *Availability) reachesSources(beacon sim.HostID, s *model.Space, from, to time.Duration) bool {
	all := a.fullBeacons(s)
	near := container.CountFunc(all, func(h sim.HostID) bool { return a.History.Truth.Reachable(h, beacon, from, to) })
	return near >= min(2, len(all)) && time.Duration(len(all)-near)*a.History.Truth.Node.Hedge <= a.History.Truth.Node.Round/2
}

// trustworthy reports whether no Byzantine host can have made an answer's priority subgraph wrong or old. A fresh
// answer tolerates one Byzantine server, unless that is the only full beacon.
func (a *Availability) trustworthy(x *attempt, s *model.Space) bool {
	byzantine := a.countByzantine(a.subgraphServers(s))
	return byzantine == 0 || byzantine == 1 && x.served > 0 && a.countByzantine(a.fullBeacons(s)) < len(a.fullBeacons(s))
}

// checkSubgraph checks a copy of a priority subgraph, and reports whether it had to be fresh. A copy reported as fresh
// lacks at most the last round, whatever happened to the priority beacons. A stale copy still has what the reachable
// servers had (REP-1).
func (a *Availability) checkSubgraph(x *attempt, k *model.OpSet) (owed bool) {
	s, round := k.Space, a.History.Truth.Node.Round
	from, to, priorityBeacons := x.At-round, x.At+round, a.History.Truth.Spaces[s.Number].Priority.Keepers
	if x.served > 0 {
		mayLag := func(had time.Duration) bool { return priorityBeacons != nil && had+round >= x.At }
		a.remote.freshSubgraphs += a.checkComplete(x, k, a.props.excuses.byzantine.If(!a.trustworthy(x, s)), mayLag)
	}
	isPriority, all, stale := func(h sim.HostID) bool { return slices.Contains(priorityBeacons, h) }, a.subgraphServers(s), 0
	for _, asked := range [...][]sim.HostID{priorityBeacons, all} { // priority beacons are asked first, without waiting for a full beacon
		near := slices.DeleteFunc(a.reachable(x, asked), func(h sim.HostID) bool {
			return isPriority(h) && !a.mustHaveCaughtUp(h, s, 0, x.At)
		})
		if x.served == 0 && a.servesInTime(x, near, asked, pages(s), round/4) {
			stale |= a.checkComplete(x, k, nil, func(had time.Duration) bool {
				return !slices.ContainsFunc(near, func(h sim.HostID) bool { return !isPriority(h) || a.mustHaveCaughtUp(h, s, had, x.At) })
			})
		}
		seldom := a.History.Truth.Node.GossipPeriod > round/4 // a priority beacon that polls so rarely may fall behind between polls
		near = slices.DeleteFunc(near, func(h sim.HostID) bool { return isPriority(h) && (seldom || !a.reachesSources(h, s, from, to)) })
		owed = owed || len(near) >= min(2, len(all)) && a.servesInTime(x, near, asked, pages(s), round/4)
	}
	a.remote.staleSubgraphs += stale
	return owed && a.sourcesConnected(s, from, to)
}

// sourcesConnected reports whether the full beacons that were up during an interval could reach each other, so that one
// can vouch for another's data.
func (a *Availability) sourcesConnected(s *model.Space, from, to time.Duration) bool {
	up := slices.DeleteFunc(slices.Clone(a.fullBeacons(s)), func(h sim.HostID) bool { return !a.History.Truth.Reachable(h, h, from, to) })
	return !slices.ContainsFunc(up, func(h sim.HostID) bool {
		return slices.ContainsFunc(up, func(other sim.HostID) bool { return !a.History.Truth.Reachable(h, other, from, to) })
	})
}

// omittedBytes returns the bytes that a copy of a priority subgraph saves by omitting the bodies outside it.
func (a *Availability) omittedBytes(k *model.OpSet) (bytes int) {
	priority := a.priorityOps(k.Space)
	for _, o := range k.Ops {
		if !priority.Has(o.Index) {
			bytes += len(decode.AppendCBORHead(nil, 2, uint64(o.BodySize))) + o.BodySize - len(decode.Encode([]byte{}))
		}
	}
	return bytes
}

// priorityOps returns the indexes of the operations that change a space's priority subgraph or its rights.
func (a *Availability) priorityOps(s *model.Space) (priority container.Bitset) {
	changes := byElement(a.History, s.StoredOps())
	for _, o := range s.StoredOps() {
		if strings.HasPrefix(o.Kind, "rights.") {
			priority.Add(o.Index)
		}
		if o.Sealed != nil { // beacons cannot read its types
			continue
		}
		for _, m := range a.History.Mutations(o) {
			var kind string
			if a.History.CBOR.Unmarshal(m.Parts[1], &kind) == nil && slices.Contains(a.History.Truth.Spaces[s.Number].Priority.Types, kind) {
				for _, x := range changes[elementKey{s.ID, model.ElementOf(o, m.Index)}] {
					if x.Sealed == nil {
						priority.Add(x.Index)
					}
				}
			}
		}
	}
	return priority
}

// checkPriorityDisks checks that at the end the priority beacons' disks have the bodies of the priority subgraph and no
// others. It returns the number of bodies found.
func (a *Availability) checkPriorityDisks(s *model.Space, end sim.End) (bodies int) {
	priority := a.priorityOps(s)
	for _, h := range a.History.Truth.Spaces[s.Number].Priority.Keepers {
		hasBody, sizes := map[decode.Key]bool{}, map[decode.Key]int{}
		for _, r := range end.View.Disk(h) {
			var parts [3][]byte
			if a.History.CBOR.Unmarshal(r.Value, &parts) == nil {
				id := sha256.Sum256(parts[0])
				hasBody[id], sizes[id] = len(parts[1]) > 0, len(r.Value)
			}
		}
		has, all := 0, 0
		for _, o := range s.StoredOps() {
			has, all = has+sizes[o.ID], all+len(o.Bytes)
			switch had := a.remote.spread[o.ID].all; {
			case !o.Honest || !a.History.Truth.Host(h).Honest:
			case hasBody[o.ID] && !priority.Has(o.Index):
				a.props.onlyPriorityBodies.Check()
				a.props.onlyPriorityBodies.Fail(report.At(end.At, h).Ops(o.ID),
					"priority beacon %d stored the body of operation %s (%s), which is outside its subgraph", h, o, o.Kind)
			case hasBody[o.ID]:
				a.props.priorityReplication.Check()
				bodies++
			case !priority.Has(o.Index):
				a.props.onlyPriorityBodies.Check()
			case had == 0:
				a.props.priorityReplication.Skip("not yet at all replicas")
			case had+a.catchUpTime() >= end.At:
				a.props.priorityReplication.Skip(skipNotDue)
			default:
				isOwed := a.mustHaveCaughtUp(h, s, had, end.At) || a.mustHaveRecovered(h, s, had, end.At)
				a.props.priorityReplication.FailUnless(a.props.excuses.priorityFault.If(!isOwed), report.At(end.At, h).Ops(o.ID).Missing(0),
					"priority beacon %d never stored operation %s (%s) of its subgraph, which all replicas had at %v", h, o, o.Kind, had)
			}
		}
		if h == a.History.Truth.Spaces[s.Number].Priority.Keepers[0] {
			a.Metric("space "+a.History.Truth.Spaces[s.Number].Name+": bytes at a priority beacon", report.Percent(has, all), "%")
		}
	}
	return bodies
}
