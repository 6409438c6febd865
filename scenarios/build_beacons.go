package scenarios

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// serverDegree is the connection limit of a beacon.
const serverDegree = 1 << 16

// placeBeacons chooses the beacons of each space and builds the nodes' replication configuration.
func (c *layout) placeBeacons(s *Scenario) error {
	for i, g := range s.Groups {
		if g.Beacon && (g.Role != "" && !g.Service || spec.OldestRelease(s, g) < wire.V3) {
			return fmt.Errorf("groups[%d].beacon: a beacon must have no role, and needs node release 3", i)
		}
		if g.Service && (!g.Beacon || g.Keeper || spec.OldestRelease(s, g) < wire.V4) {
			return fmt.Errorf("groups[%d].service: only full beacons of node release 4 or later run services: set beacon: true, and no older release", i)
		}
		if g.Leaf && (g.Beacon || spec.TopologyOf(s) != "") {
			return fmt.Errorf("groups[%d].leaf: a beacon or a host of a fixed topology is never a leaf: remove the key", i)
		}
		if g.Keeper && !g.Beacon {
			return fmt.Errorf("groups[%d].keeper: only beacons keep a priority subgraph: add beacon: true", i)
		}
	}
	c.replication = node.Replication{Placements: map[op.SpaceID]replica.Placement{}, Reserves: map[op.SpaceID]replica.Reserve{}, Quota: s.Node.Shelf}
	for i, p := range s.Placements {
		if err := c.addPlacement(s, p); err != nil {
			return fmt.Errorf("placements[%d].%w", i, err)
		}
	}
	for k := 0; k < len(c.spaces) && s.Node.Shelf > 0; k++ {
		from := replica.Source{Space: c.spaces[k].id, Genesis: c.spaces[k].genesis}
		for _, h := range c.spaces[k].hosts {
			if c.hosts[h-1].group.Beacon {
				from.Beacons = append(from.Beacons, sim.AddrOf(h))
			} else {
				from.Holders = append(from.Holders, sim.AddrOf(h))
			}
		}
		c.replication.Sources = append(c.replication.Sources, from)
	}
	return c.addPrioritySubgraphs(s)
}

// addPrioritySubgraphs adds the priority subgraphs, and the beacons that store them, to the fetch sources.
func (c *layout) addPrioritySubgraphs(s *Scenario) error {
	sources := c.replication.Sources
	for i, p := range s.Placements {
		switch {
		case len(p.Priority) == 0:
		case sources == nil:
			return fmt.Errorf("placements[%d].priority: it is read by fetching: set node.shelf", i)
		case len(p.Priority) > wire.MaxTypes || slices.ContainsFunc(p.Priority, func(t string) bool { return t == "" || len(t) > wire.MaxType }):
			return fmt.Errorf("placements[%d].priority: name up to %d types, of 1..%d bytes each", i, wire.MaxTypes, wire.MaxType)
		default:
			sources[slices.Index(s.Spaces, p.Space)].Priority = p.Priority
		}
	}
	for _, m := range c.hosts {
		for _, k := range m.keeps {
			if sources == nil || sources[k].Priority == nil {
				return fmt.Errorf("placements: group %q keeps space %q: place it, and name types in priority", m.group.Name, s.Spaces[k])
			}
			sources[k].Keepers = append(sources[k].Keepers, sim.AddrOf(m.host))
		}
	}
	return nil
}

func (c *layout) addPlacement(s *Scenario, p Placement) error {
	k := slices.Index(s.Spaces, p.Space)
	switch {
	case k < 0:
		return fmt.Errorf("space: the scenario has no space %q", p.Space)
	case c.replication.Placements[c.spaces[k].id].Acks > 0:
		return fmt.Errorf("space: %q is placed already", p.Space)
	}
	to, err := c.chooseBeacons(s, k, p)
	if err != nil {
		return err
	}
	c.replication.Placements[c.spaces[k].id] = to
	return c.addSpares(s, k, p, to.Beacons)
}

// chooseBeacons returns the first placement of space k.
func (c *layout) chooseBeacons(s *Scenario, k int, p Placement) (to replica.Placement, err error) {
	n, known := map[string]int{"personal": 1, "project": 3, "guild": 5}[cmp.Or(p.Kind, "project")]
	switch n = cmp.Or(p.Beacons, n); {
	case !known:
		return to, spec.NotOneOf("kind", p.Kind, []string{"personal", "project", "guild"})
	case n < 1 || n > replica.MaxBeacons:
		return to, spec.InRange("beacons", n, 1, replica.MaxBeacons)
	}
	on, err := c.beaconsOf(s, k, p.On)
	if err != nil {
		return to, fmt.Errorf("on: %w", err)
	}
	to = replica.Placement{Beacons: on[:min(n, len(on))], Acks: cmp.Or(p.Acks, n/2+1)}
	if len(to.Beacons) < n {
		return to, fmt.Errorf("on: %d of their hosts replicate the space, but it needs %d; add hosts, or set all: true", len(to.Beacons), n)
	}
	return to, to.Check()
}

// votersOf returns the beacons of the first placement of space k, if it has a valid one.
func (c *layout) votersOf(s *Scenario, k int) (voters op.Voters) {
	i := slices.IndexFunc(s.Placements, func(p Placement) bool { return p.Space == s.Spaces[k] })
	if i < 0 {
		return voters
	}
	placed, err := c.chooseBeacons(s, k, s.Placements[i])
	if err != nil {
		return voters // placeBeacons reports it
	}
	for _, addr := range placed.Beacons {
		voters.Members = append(voters.Members, op.Voter{Key: c.hosts[sim.HostOf(addr)-1].identity, Addr: addr})
	}
	slices.SortFunc(voters.Members, func(a, b op.Voter) int { return a.Key.Compare(b.Key) })
	voters.Quorum = placed.Acks
	return voters
}

// beaconsOf returns the hosts of the named groups that replicate space k. The groups must be full beacons.
func (c *layout) beaconsOf(s *Scenario, k int, groups []string) (all []step.Addr, err error) {
	for _, name := range groups {
		if !spec.IsFullBeaconGroup(s, name) {
			return nil, fmt.Errorf("there is no group %q with beacon: true and without keeper", name)
		}
		for _, h := range c.spaces[k].hosts {
			if c.hosts[h-1].group.Name == name {
				all = append(all, sim.AddrOf(h))
			}
		}
	}
	return all, nil
}

// addSpares chooses the spare beacons of space k.
func (c *layout) addSpares(s *Scenario, k int, p Placement, placed []step.Addr) error {
	spares, err := c.beaconsOf(s, k, p.Spares)
	switch {
	case err != nil:
		return fmt.Errorf("spares: %w", err)
	case len(p.Spares) == 0 && p.Silence == 0:
		return nil
	case len(placed) < 3:
		return fmt.Errorf("spares: %d beacons lose their majority with one failure; place the space on 3 or more", len(placed))
	case !slices.ContainsFunc(spares, func(a step.Addr) bool { return !slices.Contains(placed, a) }) || (replica.Placement{Beacons: spares, Acks: len(spares)}).Check() != nil:
		return fmt.Errorf("spares: name groups, each once, with 1..%d beacons that replicate the space and are not all placed", replica.MaxBeacons)
	}
	r := replica.Reserve{Spares: spares, After: cmp.Or(p.Silence, spec.Timing().BeaconSilence)}
	c.replication.Reserves[c.spaces[k].id] = r
	return spec.InRange("silence", r.After, replica.LeastSilence, spec.MaxDuration)
}

// configureReplication sets one host's replication configuration.
func (c *layout) configureReplication(cfg *node.Config, m *hostInfo, isFirstStart bool) {
	cfg.Replication = c.replication
	for _, k := range m.keeps {
		cfg.Replication.Keeps = append(cfg.Replication.Keeps, c.spaces[k].id)
	}
	if m.group.Beacon {
		cfg.Degree, cfg.Replication.Beacon, cfg.Replication.FirstStart = serverDegree, sim.AddrOf(m.host), isFirstStart
		cfg.Replication.VoterIdentity = m.seed[:]
	}
	if m.group.Service {
		cfg.ServiceIdentity = m.seed[:]
	}
}

// addPlacementTruth adds the placements to the checkers' ground truth.
func (c *layout) addPlacementTruth(t *checkers.Truth) {
	timing := spec.Timing()
	t.Node.Round, t.Node.Hedge, t.Node.Shelf = timing.QuorumRound, timing.Hedge+timing.QuorumPace, c.replication.Quota
	for i := range c.hosts {
		if c.hosts[i].group.Beacon {
			t.Hosts[i].Beacon, t.Hosts[i].Degree, t.Hosts[i].Service = true, serverDegree, c.hosts[i].group.Service
		}
	}
	for k := range c.spaces {
		s, p := &t.Spaces[k], c.replication.Placements[c.spaces[k].id]
		s.Name, s.Acks, s.Beacons = c.spaces[k].name, p.Acks, hostsAt(p.Beacons)
		if r, has := c.replication.Reserves[s.ID]; has {
			owners := slices.DeleteFunc(slices.Clone(c.spaces[k].hosts), func(h sim.HostID) bool { return c.hosts[h-1].group.Role != "owner" })
			s.Reserve = checkers.Reserve{Spares: hostsAt(r.Spares), After: r.After, Owners: owners}
		}
	}
	for k, from := range c.replication.Sources {
		t.Spaces[k].Priority = checkers.Priority{Types: from.Priority, Keepers: hostsAt(from.Keepers)}
	}
}

func hostsAt(addrs []step.Addr) (hosts []sim.HostID) {
	for _, a := range addrs {
		hosts = append(hosts, sim.HostOf(a))
	}
	return hosts
}
