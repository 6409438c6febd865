package search

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// cast gives the hosts of a plan the groups that they have in its story. A step or a fault names a host by a group of its own.
// Servers, and Byzantine hosts without a client, stay in their groups.
type cast struct {
	stage  *scenarios.Stage
	groups []scenarios.Group
	names  []string // of the group of each host; empty for one that does not take part
}

func userNames() []string {
	return []string{"ann", "bob", "cat", "dan", "eve", "fay", "gus", "hal", "ivy", "jon", "kim", "lee"}
}

func newCast(p *scenarios.PlanFile, keepsGroups bool) (*cast, error) {
	stage, err := p.Stage()
	if err != nil {
		return nil, err
	}
	c := &cast{stage: stage, names: make([]string, len(stage.Hosts))}
	if !stage.External {
		c.restoreNeededHosts(&p.Scenario)
	}
	// Steps, assertions and external nodes may already name a host by its group.
	keepsNames := stage.External || len(p.Scenario.Assert)+len(script.StepsOf(&p.Plan)) > 0
	taken, users := spec.GroupNames(&p.Scenario), 0
	for _, g := range p.Scenario.Groups {
		hosts := c.hostsOf(g.Name)
		hasClient := slices.ContainsFunc(p.Plan.Scripts, func(s sim.Script) bool { return slices.Contains(hosts, s.Host) })
		switch {
		case len(hosts) == 0 || c.names[hosts[0]-1] != "": // an earlier group has the same name
			continue
		case keepsGroups, spec.Nodeless(&g), g.Liar != nil && !hasClient:
			c.add(g, hosts...)
			continue
		}
		for _, h := range hosts {
			own := c.groupOf(p, g, h)
			switch {
			case keepsNames && g.Count == 1:
			case g.Beacon:
				own.Name = script.FreeName("beacon", taken)
			default:
				own.Name = script.FreeName(userNames()[users%len(userNames())], taken)
				users++
			}
			taken = append(taken, own.Name)
			c.add(own, h)
		}
	}
	return c, nil
}

// restoreNeededHosts lets those absent hosts take part without which a scenario is not valid: an owner of each space, and
// the beacons that its placement and its charter name.
func (c *cast) restoreNeededHosts(s *scenarios.Scenario) {
	hosts := c.stage.Hosts
	for k := range c.stage.Spaces {
		owns := func(h scenarios.StageHost) bool { return h.Role == "owner" && slices.Contains(h.Spaces, k) }
		present := slices.ContainsFunc(hosts, func(h scenarios.StageHost) bool { return owns(h) && !h.Absent })
		if !present {
			hosts[slices.IndexFunc(hosts, owns)].Absent = false // the plan's own scenario has one
		}
	}
	for i := range hosts {
		placedOn := func(p scenarios.Placement) bool { return slices.Contains(p.On, hosts[i].Group) }
		keepsTime := func(c scenarios.Charter) bool { return slices.Contains(c.Timekeepers, hosts[i].Group) }
		if slices.ContainsFunc(s.Placements, placedOn) || slices.ContainsFunc(s.Charters, keepsTime) {
			hosts[i].Absent = false
		}
	}
}

// hostsOf returns the hosts of one of the plan's groups that take part.
func (c *cast) hostsOf(group string) (hosts []sim.HostID) {
	for i, h := range c.stage.Hosts {
		if h.Group == group && !h.Absent {
			hosts = append(hosts, sim.HostID(i+1))
		}
	}
	return hosts
}

func (c *cast) add(g scenarios.Group, hosts ...sim.HostID) {
	g.Count, g.Share = len(hosts), 0
	c.groups = append(c.groups, g)
	for _, h := range hosts {
		c.names[h-1] = g.Name
	}
}

// groupOf returns a group with what one of its hosts was given: its spaces, its site and its build.
func (c *cast) groupOf(p *scenarios.PlanFile, g scenarios.Group, h sim.HostID) scenarios.Group {
	host := &c.stage.Hosts[h-1]
	if len(host.Spaces) > 0 {
		g.Spaces, g.Beside, g.All = nil, nil, len(host.Spaces) > 1
	}
	if len(host.Spaces) < len(c.stage.Spaces) {
		for _, k := range host.Spaces {
			g.Spaces = append(g.Spaces, c.stage.Spaces[k].Name)
		}
	}
	if p.Scenario.Network.Kind == "regions" {
		g.Site = host.Site
	}
	if p.Settings.AgainstHosts.Has(h) {
		g.Build, g.Kernel = p.Settings.Against, 0
	}
	return g
}

// groupsOf returns the groups of some hosts.
func (c *cast) groupsOf(hosts netsim.HostSet) (names []string) {
	for _, g := range c.groups {
		for h := range hosts.All() {
			if c.names[h-1] == g.Name && !slices.Contains(names, g.Name) {
				names = append(names, g.Name)
			}
		}
	}
	return names
}

// renamed returns the groups that take the place of some of the plan's groups or host numbers.
func (c *cast) renamed(former ...string) []string {
	var hosts netsim.HostSet
	for _, name := range former {
		for i, h := range c.stage.Hosts {
			if h.Group == name || strconv.Itoa(i+1) == name {
				hosts.Add(sim.HostID(i + 1))
			}
		}
	}
	return c.groupsOf(hosts)
}

// firstOf is renamed for a key that takes one group.
func (c *cast) firstOf(former string) string { return cmp.Or(c.renamed(former)...) }

// apply returns a scenario with the cast's groups, to which all its keys refer.
func (c *cast) apply(s scenarios.Scenario) scenarios.Scenario {
	s.Groups, s.Nodes = slices.Clone(c.groups), 0
	for i := range s.Groups {
		s.Nodes += s.Groups[i].Count
		s.Groups[i].Liar = c.withVictim(s.Groups[i].Liar)
	}
	s.Node.Contacts = c.firstOf(s.Node.Contacts)
	s.Placements, s.Charters, s.Assert = slices.Clone(s.Placements), slices.Clone(s.Charters), slices.Clone(s.Assert)
	for i := range s.Placements {
		s.Placements[i].On = c.renamed(s.Placements[i].On...)
		s.Placements[i].Spares = c.renamed(s.Placements[i].Spares...)
	}
	for i := range s.Charters {
		s.Charters[i].Timekeepers = c.renamed(s.Charters[i].Timekeepers...)
	}
	for i := range s.Assert {
		s.Assert[i].Groups = c.renamed(s.Assert[i].Groups...)
	}
	if s.Rollout != nil {
		rollout := *s.Rollout
		rollout.Groups = c.renamed(rollout.Groups...)
		hadGroups := len(s.Rollout.Groups) > 0
		s.Rollout = &rollout
		if hadGroups && len(rollout.Groups) == 0 { // an empty list would mean all
			s.Rollout = nil
		}
	}
	s.Edges = c.edges(s.Edges)
	s.Rates = c.rates(s.Rates)
	return s
}

// rates returns the rates with the cast's groups at the ends of each link.
func (c *cast) rates(former []scenarios.Rate) (rates []scenarios.Rate) {
	end := func(name string) []string {
		groups := c.renamed(name)
		if len(groups) == 0 {
			return []string{name} // a site
		}
		return groups
	}
	for _, r := range former {
		if r.Site != "" {
			rates = append(rates, r)
			continue
		}
		for _, a := range end(r.Link[0]) {
			for _, b := range end(r.Link[1]) {
				rates = append(rates, scenarios.Rate{Link: []string{a, b}, Up: r.Up, Down: r.Down})
			}
		}
	}
	return rates
}

func (c *cast) edges(former [][]string) (edges [][]string) {
	for _, e := range former {
		for _, a := range c.renamed(e[0]) {
			for _, b := range c.renamed(e[1]) {
				if a != b {
					edges = append(edges, []string{a, b})
				}
			}
		}
	}
	return edges
}

// withVictim returns a copy of a strategy that attacks the first host of the group that it did.
func (c *cast) withVictim(liar *scenarios.Liar) *scenarios.Liar {
	if liar == nil {
		return nil
	}
	former := reflect.ValueOf(liar.Spec).Elem()
	copied := reflect.New(former.Type())
	copied.Elem().Set(former)
	for _, f := range yamlfile.Fields(copied.Elem()) {
		if f.Key == "of" && f.Value.Kind() == reflect.String {
			f.Value.SetString(c.firstOf(f.Value.String()))
		}
	}
	return &scenarios.Liar{Spec: copied.Interface().(byzantine.Spec)}
}

// env describes the plan's run with the cast's groups.
func (c *cast) env(s *scenarios.Scenario) *script.Env {
	env := spec.ScriptEnv(s)
	env.Wall0 = c.stage.Wall0
	for i := range env.Spaces {
		env.Spaces[i].ID = c.stage.Spaces[i].ID
	}
	for i, h := range c.stage.Hosts {
		env.Hosts = append(env.Hosts, script.Host{ID: sim.HostID(i + 1), Group: c.names[i], Identity: h.Identity, Absent: h.Absent})
	}
	return env
}
