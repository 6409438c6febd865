package scenarios

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// plot is what liars may know before the run: the keys of their own group, and who is in the others.
type plot struct {
	seed          sim.Seed
	gangs, public map[string][]byzantine.Peer // by group
}

func newPlot(c *cast, seed sim.Seed) *plot {
	p := &plot{seed, map[string][]byzantine.Peer{}, map[string][]byzantine.Peer{}}
	for _, m := range c.members {
		peer, g := byzantine.Peer{Addr: sim.AddrOf(m.host), Key: m.identity}, m.group.Name
		p.public[g] = append(p.public[g], peer)
		if peer.Seed = m.seed; m.group.Liar != nil {
			p.gangs[g] = append(p.gangs[g], peer)
		}
	}
	return p
}

// seat turns a host's node, or its signaling service, into a liar.
func (p *plot) seat(m *member, inner func(uint32) *node.Node) func(uint32) sim.Process {
	spec, env := m.group.Liar.Spec, byzantine.Env{Host: m.host, Seed: p.seed, Identity: m.seed, Gang: p.gangs[m.group.Name]}
	if a, ok := spec.(byzantine.Aimed); ok {
		env.Targets = p.public[a.Aim()]
	}
	if m.group.Signaling {
		return spec.(byzantine.Servant).Serve(env)
	}
	return spec.Seat(inner, env)
}

func is[T any](l *Liar) bool {
	_, ok := l.Spec.(T)
	return ok
}

// aimBounds finds a liar that aims at nobody.
func (s *Scenario) aimBounds() error {
	for i, g := range s.Groups {
		if g.Liar == nil {
			continue
		}
		if a, ok := g.Liar.Spec.(byzantine.Aimed); ok && !slices.ContainsFunc(s.Groups, func(o Group) bool { return o.Name == a.Aim() }) {
			return fmt.Errorf("groups[%d].liar.of: the scenario has no group %q", i, a.Aim())
		}
	}
	return nil
}

// reformed are the groups, all of them honest.
func (s *Scenario) reformed() []Group {
	groups := slices.Clone(s.Groups)
	for i := range groups {
		groups[i].Liar = nil
	}
	return groups
}
