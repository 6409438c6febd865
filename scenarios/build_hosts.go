package scenarios

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// hostInfo describes one host and its user.
type hostInfo struct {
	host     sim.HostID
	group    *Group
	seed     [32]byte // of the identity key
	identity op.Key
	spaces   []int // sorted indices into layout.spaces
	keeps    []int // likewise, the spaces whose priority subgraph it stores; spaces is then empty
	absent   bool

	groupIndex int // in Scenario.Groups
}

// space is one space of the run.
type space struct {
	name    string
	id      op.SpaceID
	genesis []byte
	charter op.CharterVersion // of the genesis
	hosts   []sim.HostID
}

// layout assigns groups, identities and spaces to hosts. It is generated from the seed.
type layout struct {
	hosts  []hostInfo // host h is hosts[h-1]
	spaces []space

	replication node.Replication
	checkpoints map[[32]byte]bool // the spaces whose charter names voters
}

// maxRoles limits the initial roles of a space, so that its genesis fits in one operation.
const maxRoles = 1500

// newLayout assigns groups and identities to hosts and hosts to spaces, and creates the spaces.
func newLayout(s *Scenario, nodes int, charter op.CharterVersion, seed sim.Seed, stopped func() error) (*layout, error) {
	sizes, err := spec.GroupSizes(s, nodes)
	if err != nil {
		return nil, err
	}
	c := &layout{hosts: make([]hostInfo, nodes), spaces: make([]space, len(s.Spaces)), checkpoints: map[[32]byte]bool{}}
	r := seed.Stream("cast")
	order := make([]int, 0, nodes)
	for g, n := range sizes {
		for range n {
			order = append(order, g)
		}
	}
	r.Shuffle(nodes, func(i, j int) { order[i], order[j] = order[j], order[i] })
	seeds, err := identities(nodes, r, stopped)
	if err != nil {
		return nil, err
	}
	turns := firstSpaces(s, r)
	groups := slices.Clone(s.Groups)
	for i := range groups {
		groups[i].Kernel = spec.Release(s, groups[i])
	}
	for i := range c.hosts {
		if i%1024 == 0 {
			if err := stopped(); err != nil {
				return nil, err
			}
		}
		m := &c.hosts[i]
		m.host, m.group, m.seed = sim.HostID(i+1), &groups[order[i]], seeds[i]
		m.groupIndex = order[i]
		m.identity = op.Key(ed25519.NewKeyFromSeed(m.seed[:]).Public().(ed25519.PublicKey))
		m.spaces = nextSpaces(m.group, s.Spaces, &turns[order[i]])
		if m.group.Keeper {
			m.spaces, m.keeps = nil, m.spaces
		}
		for _, k := range m.spaces {
			c.spaces[k].hosts = append(c.spaces[k].hosts, m.host)
		}
	}
	for k := range c.spaces {
		if err := stopped(); err != nil {
			return nil, err
		}
		c.spaces[k].name = s.Spaces[k]
		if spec.External(s) {
			continue // they have no genesis
		}
		rules := charterOf(s, c, k, charter)
		if err := c.createSpace(k, rules, r); err != nil {
			return nil, err
		}
		c.checkpoints[c.spaces[k].id] = len(rules.Voters.Members) > 0
	}
	return c, c.placeBeacons(s)
}

// groups returns the hosts of each group.
func (c *layout) groups() map[string]netsim.HostSet {
	all := map[string]netsim.HostSet{}
	for i := range c.hosts {
		m := &c.hosts[i]
		hosts := all[m.group.Name]
		hosts.Add(m.host)
		all[m.group.Name] = hosts
	}
	return all
}

// identities generates the key seeds of n users, sorted by public key, so that the order of hosts agrees with the order in
// which concurrent text insertions are placed.
func identities(n int, r *rand.Rand, stopped func() error) ([][32]byte, error) {
	type user struct{ seed, public [32]byte }
	all := make([]user, n)
	for i := range all {
		if i%1024 == 0 {
			if err := stopped(); err != nil {
				return nil, err
			}
		}
		for k := range all[i].seed {
			all[i].seed[k] = byte(r.Uint32())
		}
		all[i].public = [32]byte(ed25519.NewKeyFromSeed(all[i].seed[:]).Public().(ed25519.PublicKey))
	}
	slices.SortFunc(all, func(a, b user) int { return bytes.Compare(a.public[:], b.public[:]) })
	seeds := make([][32]byte, n)
	for i := range all {
		seeds[i] = all[i].seed
	}
	return seeds, nil
}

// firstSpaces chooses for each group the space at which round-robin assignment begins, so that single-host groups are not
// all in the first space.
func firstSpaces(s *Scenario, r *rand.Rand) []int {
	turns := make([]int, len(s.Groups))
	for i := range s.Groups {
		if n := len(spaceNames(&s.Groups[i], s.Spaces)); n > 1 && !s.Groups[i].All {
			turns[i] = r.IntN(n)
		}
	}
	return turns
}

func spaceNames(g *Group, all []string) []string {
	if len(g.Spaces) == 0 {
		return all
	}
	return g.Spaces
}

// nextSpaces returns the spaces of the group's next host and advances turn. Assignment is round-robin rather than random,
// so that each space gets its share of every group and none is left without authors, workers or Byzantine nodes by chance.
func nextSpaces(g *Group, all []string, turn *int) []int {
	if spec.Nodeless(g) {
		return nil
	}
	held := indicesOf(spaceNames(g, all), all)
	if !g.All {
		at := *turn % len(held)
		*turn++
		held = held[at : at+1]
	}
	held = append(held, indicesOf(g.Beside, all)...)
	slices.Sort(held)
	return slices.Compact(held)
}

// indicesOf returns the sorted indices of names in all.
func indicesOf(names, all []string) (at []int) {
	for _, n := range names {
		at = append(at, slices.Index(all, n))
	}
	slices.Sort(at)
	return at
}

// createSpace creates the genesis operation of space k. It holds the roles of all the space's users, and its author is the
// first owner.
func (c *layout) createSpace(k int, charter op.Charter, r *rand.Rand) error {
	sp := &c.spaces[k]
	founding := op.Founding{Name: sp.name, Charter: charter}
	for i := range founding.Nonce {
		founding.Nonce[i] = byte(r.Uint32())
	}
	var owner *hostInfo
	for _, h := range sp.hosts {
		m := &c.hosts[h-1]
		if m.group.Role == "" {
			continue
		}
		role := op.Role(slices.Index(spec.Roles(), m.group.Role) + 1)
		founding.Members = append(founding.Members, op.Membership{Identity: m.identity, Role: role})
		if m.group.Role == "owner" && owner == nil {
			owner = m
		}
	}
	switch {
	case len(sp.hosts) == 0:
		return fmt.Errorf("space %s: no host replicates it; change the groups or --nodes", sp.name)
	case owner == nil:
		return fmt.Errorf("space %s: none of its %d hosts is an owner", sp.name, len(sp.hosts))
	case len(founding.Members)+len(charter.Timekeepers) > maxRoles:
		return fmt.Errorf("space %s: %d initial roles are over the limit of %d; use more spaces or fewer hosts with a role", sp.name, len(founding.Members)+len(charter.Timekeepers), maxRoles)
	}
	slices.SortFunc(founding.Members, func(a, b op.Membership) int { return a.Identity.Compare(b.Identity) })
	var device [32]byte
	for i := range device {
		device[i] = byte(r.Uint32())
	}
	sp.genesis = rights.Genesis(founding, owner.seed, device, r.Uint64())
	sp.id = op.SpaceOf(founding.Args())
	sp.charter = charter.Version
	return nil
}

// workloadHosts returns, by group, the hosts on which clients can run.
func (c *layout) workloadHosts() map[string][]workload.Seat {
	groups := map[string][]workload.Seat{}
	for i := range c.hosts {
		m := &c.hosts[i]
		if m.absent || spec.Nodeless(m.group) || m.group.Keeper {
			continue
		}
		seat := workload.Seat{Host: m.host, Seed: m.seed, Role: m.group.Role, Kernel: m.group.Kernel, Device: m.group.Device, Liar: strategyOf(m.group), Beacon: m.group.Beacon}
		seat.External = len(m.group.Command) > 0
		for _, k := range m.spaces {
			seat.Spaces = append(seat.Spaces, c.spaces[k].id)
		}
		groups[m.group.Name] = append(groups[m.group.Name], seat)
	}
	return groups
}

// strategyOf returns the name of a group's Byzantine strategy, or "" if it is honest.
func strategyOf(g *Group) string {
	if g.Liar == nil {
		return ""
	}
	return g.Liar.Kind()
}

// byzantineCounts returns the number of participating hosts of each Byzantine strategy.
func (c *layout) byzantineCounts() map[string]int {
	n := map[string]int{}
	for i := range c.hosts {
		if l := strategyOf(c.hosts[i].group); l != "" && !c.hosts[i].absent {
			n[l]++
		}
	}
	return n
}
