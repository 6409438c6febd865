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
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sources are the beacons that hold a space, in a placement or not.
func (a *Availability) sources(s *model.Space) []sim.HostID {
	if a.shelves.sources[s.ID] == nil {
		a.shelves.sources[s.ID] = slices.DeleteFunc(slices.Clone(a.holders(s.ID)), func(h sim.HostID) bool { return !a.Truth.Host(h).Beacon })
	}
	return a.shelves.sources[s.ID]
}

// lenders are those of a priority subgraph.
func (a *Availability) lenders(s *model.Space) []sim.HostID {
	return slices.Concat(a.sources(s), a.Truth.Spaces[s.Number].Priority.Keepers)
}

// follows tells whether a keeper must have, at an instant, what all holders had at an earlier one: it was fed for a round then, and no harm
// came to its disk. It asks, and writes what came, once in a period: where these are long, the fetch between the two has three quarters
// of a round.
func (a *Availability) follows(keeper sim.HostID, s *model.Space, had, at time.Duration) bool {
	n := &a.Truth.Node
	due := had + max(n.Round, 2*n.GossipPeriod+n.Round*3/4)
	return due < at && !a.Truth.UnderFault(keeper, had, at, "lost-disk", "bad-disk", "full-disk") && a.fed(keeper, s, had, due)
}

// fed tells whether a keeper had two full beacons in reach between two instants, or the only one, and came to them in half a round.
func (a *Availability) fed(keeper sim.HostID, s *model.Space, from, to time.Duration) bool {
	all := a.sources(s)
	near := container.CountFunc(all, func(h sim.HostID) bool { return a.Truth.Reachable(h, keeper, from, to) })
	return near >= min(2, len(all)) && time.Duration(len(all)-near)*a.Truth.Node.Hedge <= a.Truth.Node.Round/2
}

// genuine tells whether no lie can have made an answer's priority subgraph false or old: a fresh one withstands one liar, unless that is
// the only full beacon.
func (a *Availability) genuine(x *attempt, s *model.Space) bool {
	liars := a.liars(a.lenders(s))
	return liars == 0 || liars == 1 && x.served > 0 && a.liars(a.sources(s)) < len(a.sources(s))
}

// subgraph judges the copy of a priority subgraph, and tells whether it had to be fresh. If it is called so, it lacks no more than the
// last round, whatever became of the keepers. If it is called stale, it has all the same what lenders in reach had (REP-1).
func (a *Availability) subgraph(x *attempt, k *model.OpSet) (owed bool) {
	s, round := k.Space, a.Truth.Node.Round
	from, to, keepers := x.At-round, x.At+round, a.Truth.Spaces[s.Number].Priority.Keepers
	if x.served > 0 && a.genuine(x, s) {
		a.shelves.followed += a.includes(x, k, func(had time.Duration) bool { return keepers != nil && had+round >= x.At })
	}
	keeps, all, outlived := func(h sim.HostID) bool { return slices.Contains(keepers, h) }, a.lenders(s), 0
	for _, asked := range [...][]sim.HostID{keepers, all} { // keepers come first, and wait for no full beacon
		near := slices.DeleteFunc(a.reached(x, asked), func(h sim.HostID) bool { return keeps(h) && !a.follows(h, s, 0, x.At) })
		if x.served == 0 && a.lends(x, near, asked, pages(s), round/4) {
			outlived |= a.includes(x, k, func(had time.Duration) bool {
				return !slices.ContainsFunc(near, func(h sim.HostID) bool { return !keeps(h) || a.follows(h, s, had, x.At) })
			})
		}
		seldom := a.Truth.Node.GossipPeriod > round/4 // a keeper that asks so seldom may be behind before it does again
		near = slices.DeleteFunc(near, func(h sim.HostID) bool { return keeps(h) && (seldom || !a.fed(h, s, from, to)) })
		owed = owed || len(near) >= min(2, len(all)) && a.lends(x, near, asked, pages(s), round/4)
	}
	a.shelves.outlived += outlived
	return owed && a.united(s, from, to)
}

// united tells whether the full beacons that were up between two instants reached each other, so that one can vouch for what another has.
func (a *Availability) united(s *model.Space, from, to time.Duration) bool {
	up := slices.DeleteFunc(slices.Clone(a.sources(s)), func(h sim.HostID) bool { return !a.Truth.Reachable(h, h, from, to) })
	return !slices.ContainsFunc(up, func(h sim.HostID) bool {
		return slices.ContainsFunc(up, func(other sim.HostID) bool { return !a.Truth.Reachable(h, other, from, to) })
	})
}

// spared is how many bytes a copy of a priority subgraph saves by the bodies that are outside it.
func (a *Availability) spared(k *model.OpSet) (bytes int) {
	prior := a.prior(k.Space)
	for _, o := range k.Ops {
		if !prior.Has(o.Index) {
			bytes += len(decode.AppendCBORHead(nil, 2, uint64(o.BodySize))) + o.BodySize - len(decode.Encode([]byte{}))
		}
	}
	return bytes
}

// prior are the operations of a space that change its priority subgraph, or rights, by index.
func (a *Availability) prior(s *model.Space) (prior container.Bitset) {
	changes := byLocus(a.History, s.Ops)
	for _, o := range s.Ops {
		if strings.HasPrefix(o.Kind, "rights.") {
			prior.Add(o.Index)
		}
		for _, m := range a.Mutations(o) {
			var kind string
			if a.CBOR.Unmarshal(m.Parts[1], &kind) == nil && slices.Contains(a.Truth.Spaces[s.Number].Priority.Types, kind) {
				for _, x := range changes[locus{s.ID, model.ElementOf(o, m.Index)}] {
					prior.Add(x.Index)
				}
			}
		}
	}
	return prior
}

// kept judges the keepers' disks at the end: they have the bodies of the priority subgraph, and no others. It counts those that they have.
func (a *Availability) kept(s *model.Space, end sim.End) (bodies int) {
	prior := a.prior(s)
	for _, h := range a.Truth.Spaces[s.Number].Priority.Keepers {
		whole, sizes := map[decode.Key]bool{}, map[decode.Key]int{}
		for _, r := range end.View.Disk(h) {
			var parts [3][]byte
			if a.CBOR.Unmarshal(r.Value, &parts) == nil {
				id := sha256.Sum256(parts[0])
				whole[id], sizes[id] = len(parts[1]) > 0, len(r.Value)
			}
		}
		has, all := 0, 0
		for _, o := range s.Ops {
			has, all = has+sizes[o.ID], all+len(o.Bytes)
			switch had := a.shelves.stocked[o.ID].all; {
			case !o.Honest || !a.Truth.Host(h).Honest:
			case whole[o.ID] && !prior.Has(o.Index):
				a.Fail(end.At, "", "beacon %d keeps the body of operation %s (%s), which is outside its priority subgraph", h, o, o.Kind)
			case whole[o.ID]:
				bodies++
			case prior.Has(o.Index) && had > 0 && a.follows(h, s, had, end.At):
				a.Fail(end.At, "", "beacon %d lacks operation %s (%s) of its priority subgraph on its disk, which all holders had at %v", h, o, o.Kind, had)
			}
		}
		if h == a.Truth.Spaces[s.Number].Priority.Keepers[0] {
			a.Metric("space "+a.Truth.Spaces[s.Number].Name+": bytes at a priority beacon", report.Percent(has, all), "%")
		}
	}
	return bodies
}
