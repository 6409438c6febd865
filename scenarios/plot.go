package scenarios

import (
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
	strategy, env := m.group.Liar.Spec, byzantine.Env{Host: m.host, Seed: p.seed, Identity: m.seed, Gang: p.gangs[m.group.Name]}
	if a, ok := strategy.(byzantine.Aimed); ok {
		env.Targets = p.public[a.Aim()]
	}
	if m.group.Signaling {
		return strategy.(byzantine.Servant).Serve(env)
	}
	return strategy.Seat(inner, env)
}
