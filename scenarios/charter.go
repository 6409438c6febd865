package scenarios

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// charterOf is that of a space whose hosts are known, as its genesis has it.
func charterOf(s *Scenario, all *cast, space int) op.Charter {
	i := slices.IndexFunc(s.Charters, func(c Charter) bool { return c.Space == s.Spaces[space] })
	if i < 0 {
		return op.Charter{}
	}
	c := s.Charters[i]
	made := op.Charter{Resolver: op.Resolver(max(0, slices.Index(spec.Resolvers(), c.Resolver))), Delegation: c.Delegation, Secrecy: op.Secrecy(slices.Index(spec.Secrecies(), c.Sealed)), Quota: c.Quota}
	for _, h := range all.spaces[space].hosts { // which ascend by identity
		if m := &all.members[h-1]; slices.Contains(c.Timekeepers, m.group.Name) {
			made.Timekeepers = append(made.Timekeepers, m.identity)
		}
	}
	return made
}

func keepsTime(s *Scenario, g *Group) bool {
	return slices.ContainsFunc(s.Charters, func(c Charter) bool { return slices.Contains(c.Timekeepers, g.Name) })
}
