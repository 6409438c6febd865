package scenarios

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// charterOf returns the charter for a space's genesis. The space's hosts must be assigned already.
func charterOf(s *Scenario, all *layout, space int) op.Charter {
	i := slices.IndexFunc(s.Charters, func(c Charter) bool { return c.Space == s.Spaces[space] })
	if i < 0 {
		return op.Charter{}
	}
	c := s.Charters[i]
	made := op.Charter{Resolver: op.Resolver(max(0, slices.Index(spec.Resolvers(), c.Resolver))), Delegation: c.Delegation, Secrecy: op.Secrecy(slices.Index(spec.Secrecies(), c.Sealed)), Quota: c.Quota}
	for _, h := range all.spaces[space].hosts { // they are sorted by identity
		if m := &all.hosts[h-1]; slices.Contains(c.Timekeepers, m.group.Name) {
			made.Timekeepers = append(made.Timekeepers, m.identity)
		}
	}
	return made
}

func keepsTime(s *Scenario, g *Group) bool {
	return slices.ContainsFunc(s.Charters, func(c Charter) bool { return slices.Contains(c.Timekeepers, g.Name) })
}
