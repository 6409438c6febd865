package scenarios

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Limits of a fixed topology.
const (
	maxTopologyHosts = 1000 // in one space; deadlines grow with the longest path
	maxLinks         = 99   // of a host in one space: an active view has at most 100 slots, and keeps one free
)

// topology holds the fixed links of each space, in the order of layout.spaces.
type topology []linkGraph

// linkGraph is an undirected graph: the sorted peers of each host.
type linkGraph map[sim.HostID][]sim.HostID

// link connects two hosts, unless they are the same or one is not in the graph.
func (g linkGraph) link(a, b sim.HostID) {
	_, hasA := g[a]
	_, hasB := g[b]
	if i, linked := slices.BinarySearch(g[a], b); hasA && hasB && a != b && !linked {
		k, _ := slices.BinarySearch(g[b], a)
		g[a], g[b] = slices.Insert(g[a], i, b), slices.Insert(g[b], k, a)
	}
}

// distances returns the hops from a host to each host that it reaches through hosts that match.
func (g linkGraph) distances(from sim.HostID, through func(sim.HostID) bool) map[sim.HostID]int {
	hops := map[sim.HostID]int{from: 0}
	for queue := []sim.HostID{from}; len(queue) > 0; queue = queue[1:] {
		for _, peer := range g[queue[0]] {
			if _, seen := hops[peer]; !seen && through(peer) {
				hops[peer], queue = hops[queue[0]]+1, append(queue, peer)
			}
		}
	}
	return hops
}

// contacts returns the invitation of a host to a space.
func (t topology) contacts(space int, h sim.HostID) (peers []step.Addr) {
	for _, peer := range t[space][h] {
		peers = append(peers, sim.AddrOf(peer))
	}
	return peers
}

// setUpTopology builds the scenario's fixed topology, if it has one, and fits the defaults of the node settings to it.
func (b *builder) setUpTopology() error {
	kind := spec.TopologyOf(&b.scenario)
	if kind == "" {
		return nil
	}
	key := "topology"
	if kind == "edges" {
		key = "edges"
	}
	for k := range b.layout.spaces {
		hosts := b.layout.topologyOrder(k)
		if len(hosts) > maxTopologyHosts {
			return fmt.Errorf("%s: space %s has %d hosts, over the limit of %d for a fixed topology", key, b.layout.spaces[k].name, len(hosts), maxTopologyHosts)
		}
		g, err := b.linkHosts(kind, hosts)
		if err != nil {
			return err
		}
		if err := b.checkConnected(g, hosts, b.layout.spaces[k].name); err != nil {
			return fmt.Errorf("%s: %w", key, err)
		}
		b.topology = append(b.topology, g)
	}
	return b.fitNodesToTopology(key)
}

// topologyOrder returns the participating hosts of a space, by group and then by number.
func (c *layout) topologyOrder(space int) []sim.HostID {
	hosts := slices.DeleteFunc(slices.Clone(c.spaces[space].hosts), func(h sim.HostID) bool { return c.hosts[h-1].absent })
	slices.SortStableFunc(hosts, func(x, y sim.HostID) int { return cmp.Compare(c.hosts[x-1].groupIndex, c.hosts[y-1].groupIndex) })
	return hosts
}

// linkHosts links the hosts of one space.
func (b *builder) linkHosts(kind string, hosts []sim.HostID) (linkGraph, error) {
	g := linkGraph{}
	for _, h := range hosts {
		g[h] = nil
	}
	if kind == "full" && len(hosts)-1 > maxLinks {
		return nil, fmt.Errorf("topology: full gives each host %d links, over the limit of %d; use fewer nodes", len(hosts)-1, maxLinks)
	}
	width := int(math.Ceil(math.Sqrt(float64(len(hosts))))) // of a grid, which is filled row by row
	for i, h := range hosts {
		switch {
		case kind == "full":
			for _, earlier := range hosts[:i] {
				g.link(earlier, h)
			}
		case kind == "grid":
			if i%width > 0 {
				g.link(hosts[i-1], h)
			}
			if i >= width {
				g.link(hosts[i-width], h)
			}
		case kind == "star":
			g.link(hosts[0], h)
		case kind == "ring", kind == "line" && i+1 < len(hosts):
			g.link(h, hosts[(i+1)%len(hosts)])
		}
	}
	groups := b.layout.groups()
	for i, edge := range b.scenario.Edges {
		var ends [2][]sim.HostID
		for k, name := range edge {
			if n, err := strconv.Atoi(name); err != nil || slices.Contains(spec.GroupNames(&b.scenario), name) {
				ends[k] = slices.DeleteFunc(slices.Clone(hosts), func(h sim.HostID) bool { return !groups[name].Has(h) })
			} else if n >= 1 && n <= len(b.layout.hosts) {
				ends[k] = []sim.HostID{sim.HostID(n)}
			} else {
				return nil, fmt.Errorf("edges[%d][%d]: there is no host %d; the hosts are 1 to %d", i, k, n, len(b.layout.hosts))
			}
		}
		for _, x := range ends[0] {
			for _, y := range ends[1] {
				g.link(x, y)
			}
			if len(g[x]) > maxLinks {
				return nil, fmt.Errorf("edges[%d]: it gives %s over %d links, the limit", i, b.layout.describe(x), maxLinks)
			}
		}
	}
	return g, nil
}

func (c *layout) describe(h sim.HostID) string {
	return fmt.Sprintf("host %d (%s)", h, c.hosts[h-1].group.Name)
}

func (c *layout) honestHost(h sim.HostID) bool { return c.honest(sim.AddrOf(h)) }

// checkConnected rejects a topology in which no correct node could converge.
func (b *builder) checkConnected(g linkGraph, hosts []sim.HostID, space string) error {
	first := slices.IndexFunc(hosts, b.layout.honestHost)
	if first < 0 {
		return nil
	}
	from := hosts[first]
	anyPath, honestPath := g.distances(from, func(sim.HostID) bool { return true }), g.distances(from, b.layout.honestHost)
	for _, h := range hosts {
		if _, ok := anyPath[h]; !ok {
			return fmt.Errorf("no path leads from %s to %s in space %s; add an edge", b.layout.describe(from), b.layout.describe(h), space)
		}
		if _, ok := honestPath[h]; !ok && b.layout.honestHost(h) {
			return fmt.Errorf("every path from %s to %s in space %s leads through a Byzantine host, so they need not converge; "+
				"list the Byzantine groups last, or add edges around them", b.layout.describe(from), b.layout.describe(h), space)
		}
	}
	return nil
}

// fitNodesToTopology sets the receipts to what every honest host can get from its honest peers, and makes the active views
// large enough for all links. It rejects settings that contradict the topology.
func (b *builder) fitNodesToTopology(key string) error {
	n := &b.scenario.Node
	receipts, most, spaces := n.Quorum(), 0, 1
	for _, g := range b.topology {
		for _, h := range slices.Sorted(maps.Keys(g)) {
			m, links := &b.layout.hosts[h-1], len(g[h])
			if old := min(m.group.Kernel, cmp.Or(m.group.Then, m.group.Kernel)); old < 3 && (links > dials || len(m.spaces)*links > 3*dials) {
				return fmt.Errorf("%s: %s has %d links in a space, but node release %d keeps only %d, and %d in all its spaces; use release 3",
					key, b.layout.describe(h), links, old, dials, 3*dials)
			}
			if i := slices.IndexFunc(b.pathOf(m), (*release).findsOwnPeers); i >= 0 && links < len(g)-1 {
				return fmt.Errorf("%s: %s runs build %s, which cannot keep to a fixed topology; link it to every other host of its spaces",
					key, b.layout.describe(h), b.pathOf(m)[i].Name)
			}
			if links > maxLinks {
				return fmt.Errorf("%s: %s has %d links, over the limit of %d; use fewer nodes", key, b.layout.describe(h), links, maxLinks)
			}
			most, spaces = max(most, links), max(spaces, len(m.spaces))
			honest := len(slices.DeleteFunc(slices.Clone(g[h]), func(p sim.HostID) bool { return !b.layout.honestHost(p) }))
			if !b.layout.honestHost(h) || honest >= receipts {
				continue
			}
			if n.Receipts > 0 || honest == 0 {
				return fmt.Errorf("node.receipts: the topology links %s to %d honest hosts, too few for %d receipts; lower it or add links",
					b.layout.describe(h), honest, max(1, n.Receipts))
			}
			receipts = honest
		}
	}
	limits := spec.DeclaredLimits()
	maxViewSlots := limits["overlay.links"] - limits["overlay.side-links"] // of a host in all its spaces
	switch {
	case (most+1)*spaces > maxViewSlots:
		return fmt.Errorf("%s: %d links in each of %d spaces exceed the %d connections of a node; use fewer links or spaces", key, most, spaces, maxViewSlots)
	case n.Membership.Active > 0 && n.Membership.Active <= most:
		return fmt.Errorf("node.membership.active: a host of the topology has %d links; set it to %d or more, or leave it out", most, most+1)
	}
	n.Receipts, n.Membership.Active = receipts, max(spec.MembershipOf(*n).Active, most+1)
	return nil
}

// addTopologyTruth gives the checkers the links, and replaces the bounds that assume a random graph. A path may be the only
// one, so an operation can depend on anti-entropy at every hop, where a host takes turns among all its links.
func (b *builder) addTopologyTruth(t *checkers.Truth) {
	if b.topology == nil {
		return
	}
	graphs := map[[32]byte]linkGraph{}
	longest, most := 0, 0
	for k, g := range b.topology {
		graphs[b.layout.spaces[k].id] = g
		for h, peers := range g {
			if b.layout.honestHost(h) {
				longest = max(longest, slices.Max(slices.Collect(maps.Values(g.distances(h, b.layout.honestHost)))))
				most = max(most, len(peers))
			}
		}
	}
	t.Links = func(space [32]byte, h sim.HostID) []sim.HostID { return graphs[space][h] }
	t.Node.Diameter = max(t.Node.Diameter, longest)
	t.Node.GossipTurns = max(t.Node.GossipTurns, longest+(most+headComparisons-1)/headComparisons)
	t.Node.Repair = max(t.Node.Repair, spec.Timing().Repair) // no second path brings a missing dependency sooner
}
