package checkers

import (
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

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

// follows tells whether a keeper must have, at an instant, what all holders had at an earlier one: it had all full beacons in reach for
// a round then, and no harm came to its disk. It asks, and writes what came, once in a period: where these are long, the fetch between
// the two has three quarters of a round.
func (a *availability) follows(keeper sim.HostID, s *space, had, at time.Duration) bool {
	n := &a.truth.Node
	due := had + max(n.Round, 2*n.GossipPeriod+n.Round*3/4)
	return due < at && !a.truth.suffers(keeper, had, at, "lost-disk", "bad-disk", "full-disk") &&
		!slices.ContainsFunc(a.sources(s), func(h sim.HostID) bool { return !a.truth.serves(h, keeper, had, due) })
}

// prior are the operations of a space that change its priority subgraph, or rights, by index.
func (a *availability) prior(s *space) (prior bitset) {
	changes := a.byLocus(s.ops)
	for _, o := range s.ops {
		if strings.HasPrefix(o.kind, "rights.") {
			prior.add(o.index)
		}
		var body struct {
			Mutations [][]cbor.RawMessage `cbor:"1,keyasint"`
		}
		if a.cbor.Unmarshal(o.rawBody, &body) != nil {
			continue
		}
		for i, m := range body.Mutations {
			var kind string
			if len(m) > 1 && a.cbor.Unmarshal(m[1], &kind) == nil && slices.Contains(a.truth.Spaces[s.number].Priority.Types, kind) {
				for _, x := range changes[locus{s.id, elementOf(o, i)}] {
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
