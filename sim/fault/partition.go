package fault

import (
	"fmt"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The kinds of partition: some hosts from all others, the same in one direction only, two groups that the remaining
// hosts still bridge, and each of some hosts from every other host.
const (
	kindPartition = "partition"
	kindOneWay    = "one-way-cut"
	kindPartial   = "partial-partition"
	kindOffline   = "offline"
)

func partitionKinds() []kindDef {
	parser := func(kind string) func(a *args) instance {
		return func(a *args) instance { return &partitionFault{kind, a.hosts("from"), a.hosts("to")} }
	}
	return []kindDef{
		{kindPartition, func() Spec { return new(PartitionSpec) }, parser(kindPartition)},
		{kindOneWay, func() Spec { return new(OneWaySpec) }, parser(kindOneWay)},
		{kindPartial, func() Spec { return new(PartialSpec) }, parser(kindPartial)},
		{kindOffline, func() Spec { return new(OfflineSpec) }, parser(kindOffline)},
	}
}

// PartitionSpec separates some hosts from all others.
type PartitionSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
}

func (*PartitionSpec) Kind() string { return kindPartition }

func (s *PartitionSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return partitionWindows(kindPartition, env, r, s.Who, s.When, s.Spells, nil)
}

// OneWaySpec blocks traffic from some hosts to all others or, with Inward, from all others to them.
type OneWaySpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
	Inward bool `yaml:"inward,omitempty"` // the selected hosts cannot receive, instead of being unable to send
}

func (*OneWaySpec) Kind() string { return kindOneWay }

func (s *OneWaySpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return partitionWindows(kindOneWay, env, r, s.Who, s.When, s.Spells, func(c *partitionFault) error {
		if s.Inward {
			c.from, c.to = c.to, c.from
		}
		return nil
	})
}

// PartialSpec separates two groups from each other, while the remaining hosts reach both and act as a bridge. The
// second group is either the fraction Other of the hosts outside the first, or the groups named in To.
type PartialSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
	Other  float64  `yaml:"other,omitempty"` // the second set, as a fraction of the hosts outside the first
	To     []string `yaml:"to,omitempty"`    // the second set, as groups
}

func (*PartialSpec) Kind() string { return kindPartial }

func (s *PartialSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return partitionWindows(kindPartial, env, r, s.Who, s.When, s.Spells, func(c *partitionFault) error {
		if len(s.To) > 0 {
			to, err := Who{Groups: s.To}.hostsInGroups(env)
			if err != nil {
				return fmt.Errorf("to: %w", err)
			}
			if c.to = to.Without(c.from); c.to.Len() == 0 || s.Other != 0 {
				return fmt.Errorf("to: must include hosts outside the first group, and cannot be combined with other")
			}
			return nil
		}
		if !(s.Other > 0 && s.Other < 1) {
			return fmt.Errorf("other: %v is not between 0 and 1", s.Other)
		}
		n := int(float64(s.Other*float64(c.to.Len())) + 0.5)
		if n == 0 || n == c.to.Len() {
			return fmt.Errorf("other: %v of %d hosts leaves no second group, or no bridge", s.Other, c.to.Len())
		}
		c.to = sampleHosts(c.to, n, r)
		return nil
	})
}

// OfflineSpec isolates each selected host from all other hosts.
type OfflineSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
}

func (*OfflineSpec) Kind() string { return kindOffline }

func (s *OfflineSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return linkWindows(env, r, s.Who, s.When, s.Spells, func(l linkFault) (instance, error) {
		return &partitionFault{kindOffline, l.hosts, allHosts(env.Hosts)}, nil
	})
}

func partitionWindows(kind string, env DrawEnv, r *rand.Rand, who Who, when When, spells Spells, shape func(c *partitionFault) error) ([]sim.Window, error) {
	return linkWindows(env, r, who, when, spells, func(l linkFault) (instance, error) {
		c := &partitionFault{kind, l.hosts, allHosts(env.Hosts).Without(l.hosts)}
		if c.to.Len() == 0 {
			return nil, fmt.Errorf("share: no host is left on the other side")
		}
		if shape != nil {
			if err := shape(c); err != nil {
				return nil, err
			}
		}
		return c, nil
	})
}

// partitionFault blocks traffic between two sets of hosts. A one-way cut blocks only the direction from → to.
type partitionFault struct {
	kind     string
	from, to netsim.HostSet
}

func (c *partitionFault) Name() string { return c.kind }
func (c *partitionFault) args() []sim.Arg {
	return []sim.Arg{hostsArg("from", c.from), hostsArg("to", c.to)}
}

// Parts implements Cutter.
func (c *partitionFault) Parts(a, b sim.HostID) bool {
	return c.from.Has(a) && c.to.Has(b) || c.from.Has(b) && c.to.Has(a)
}

func (c *partitionFault) Begin(w *sim.World) {
	w.Net().Add(w.Cause(), netsim.Rule{From: c.from, To: c.to, Both: c.kind != kindOneWay, Cut: true, Key: w.Rand("rule").Uint64()})
}

func (c *partitionFault) End(w *sim.World) { w.Net().Remove(w.Cause()) }
