package checkers

import (
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Priority is the priority subgraph of a space (REP-1).
type Priority struct {
	Types   []string     // of its nodes and relations
	Keepers []sim.HostID // beacons that keep it, and do not hold the space
}

// sources are the beacons that hold a space, in a placement or not.
func (a *availability) sources(s *space) []sim.HostID {
	if a.shelves.sources[s.id] == nil {
		a.shelves.sources[s.id] = slices.DeleteFunc(slices.Clone(a.holders(s.id)), func(h sim.HostID) bool { return !a.truth.host(h).Beacon })
	}
	return a.shelves.sources[s.id]
}

// lenders are those of a priority subgraph.
func (a *availability) lenders(s *space) []sim.HostID {
	return slices.Concat(a.sources(s), a.truth.Spaces[s.number].Priority.Keepers)
}

// follows tells whether a keeper must have, at an instant, what all holders had at an earlier one: it was fed for a round then, and no harm
// came to its disk. It asks, and writes what came, once in a period: where these are long, the fetch between the two has three quarters
// of a round.
func (a *availability) follows(keeper sim.HostID, s *space, had, at time.Duration) bool {
	n := &a.truth.Node
	due := had + max(n.Round, 2*n.GossipPeriod+n.Round*3/4)
	return due < at && !a.truth.suffers(keeper, had, at, "lost-disk", "bad-disk", "full-disk") && a.fed(keeper, s, had, due)
}

// fed tells whether a keeper had two full beacons in reach between two instants, or the only one, and came to them in half a round.
func (a *availability) fed(keeper sim.HostID, s *space, from, to time.Duration) bool {
	all := a.sources(s)
	near := countOf(all, func(h sim.HostID) bool { return a.truth.serves(h, keeper, from, to) })
	return near >= min(2, len(all)) && time.Duration(len(all)-near)*a.truth.Node.Hedge <= a.truth.Node.Round/2
}

// genuine tells whether no lie can have made an answer's priority subgraph false or old: a fresh one withstands one liar, unless that is
// the only full beacon.
func (a *availability) genuine(x *attempt, s *space) bool {
	liars := a.liars(a.lenders(s))
	return liars == 0 || liars == 1 && x.served > 0 && a.liars(a.sources(s)) < len(a.sources(s))
}

// subgraph judges the copy of a priority subgraph, and tells whether it had to be fresh. If it is called so, it lacks no more than the
// last round, whatever became of the keepers. If it is called stale, it has all the same what lenders in reach had (REP-1).
func (a *availability) subgraph(x *attempt, k *set) (owed bool) {
	s, round := k.space, a.truth.Node.Round
	from, to, keepers := x.at-round, x.at+round, a.truth.Spaces[s.number].Priority.Keepers
	if x.served > 0 && a.genuine(x, s) {
		a.shelves.followed += a.includes(x, k, func(had time.Duration) bool { return keepers != nil && had+round >= x.at })
	}
	keeps, all, outlived := func(h sim.HostID) bool { return slices.Contains(keepers, h) }, a.lenders(s), 0
	for _, asked := range [...][]sim.HostID{keepers, all} { // keepers come first, and wait for no full beacon
		near := slices.DeleteFunc(a.reached(x, asked), func(h sim.HostID) bool { return keeps(h) && !a.follows(h, s, 0, x.at) })
		if x.served == 0 && a.lends(x, near, asked, pages(s), round/4) {
			outlived |= a.includes(x, k, func(had time.Duration) bool {
				return !slices.ContainsFunc(near, func(h sim.HostID) bool { return !keeps(h) || a.follows(h, s, had, x.at) })
			})
		}
		seldom := a.truth.Node.GossipPeriod > round/4 // a keeper that asks so seldom may be behind before it does again
		near = slices.DeleteFunc(near, func(h sim.HostID) bool { return keeps(h) && (seldom || !a.fed(h, s, from, to)) })
		owed = owed || len(near) >= min(2, len(all)) && a.lends(x, near, asked, pages(s), round/4)
	}
	a.shelves.outlived += outlived
	return owed && a.united(s, from, to)
}

// united tells whether the full beacons that were up between two instants reached each other, so that one can vouch for what another has.
func (a *availability) united(s *space, from, to time.Duration) bool {
	up := slices.DeleteFunc(slices.Clone(a.sources(s)), func(h sim.HostID) bool { return !a.truth.serves(h, h, from, to) })
	return !slices.ContainsFunc(up, func(h sim.HostID) bool {
		return slices.ContainsFunc(up, func(other sim.HostID) bool { return !a.truth.serves(h, other, from, to) })
	})
}

// spared is how many bytes a copy of a priority subgraph saves by the bodies that are outside it.
func (a *availability) spared(k *set) (bytes int) {
	prior := a.prior(k.space)
	for _, o := range k.ops {
		if !prior.has(o.index) {
			bytes += len(appendHead(nil, 2, uint64(o.bodySize))) + o.bodySize - len(encode([]byte{}))
		}
	}
	return bytes
}

// prior are the operations of a space that change its priority subgraph, or rights, by index.
func (a *availability) prior(s *space) (prior bitset) {
	changes := a.byLocus(s.ops)
	for _, o := range s.ops {
		if strings.HasPrefix(o.kind, "rights.") {
			prior.add(o.index)
		}
		for _, m := range a.mutations(o) {
			var kind string
			if a.cbor.Unmarshal(m.parts[1], &kind) == nil && slices.Contains(a.truth.Spaces[s.number].Priority.Types, kind) {
				for _, x := range changes[locus{s.id, elementOf(o, m.index)}] {
					prior.add(x.index)
				}
			}
		}
	}
	return prior
}

// kept judges the keepers' disks at the end: they have the bodies of the priority subgraph, and no others. It counts those that they have.
func (a *availability) kept(s *space, end sim.End) (bodies int) {
	prior := a.prior(s)
	for _, h := range a.truth.Spaces[s.number].Priority.Keepers {
		whole, sizes := map[key]bool{}, map[key]int{}
		for _, r := range end.View.Disk(h) {
			var parts [3][]byte
			if a.cbor.Unmarshal(r.Value, &parts) == nil {
				id := sha256.Sum256(parts[0])
				whole[id], sizes[id] = len(parts[1]) > 0, len(r.Value)
			}
		}
		has, all := 0, 0
		for _, o := range s.ops {
			has, all = has+sizes[o.id], all+len(o.bytes)
			switch had := a.shelves.stocked[o.id].all; {
			case !o.honest || !a.truth.host(h).Honest:
			case whole[o.id] && !prior.has(o.index):
				a.fail(end.At, "", "beacon %d keeps the body of operation %s (%s), which is outside its priority subgraph", h, o, o.kind)
			case whole[o.id]:
				bodies++
			case prior.has(o.index) && had > 0 && a.follows(h, s, had, end.At):
				a.fail(end.At, "", "beacon %d lacks operation %s (%s) of its priority subgraph on its disk, which all holders had at %v", h, o, o.kind, had)
			}
		}
		if h == a.truth.Spaces[s.number].Priority.Keepers[0] {
			a.metric("space "+a.truth.Spaces[s.number].Name+": bytes at a priority beacon", share(has, all), "%")
		}
	}
	return bodies
}
