package scenarios

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// newestCharter returns the newest charter version that every release of the run knows, be it a group's, one that a
// rollout publishes or that of Settings.Against. It fails if a charter needs a version that a group or a rollout lacks.
func (b *builder) newestCharter() (op.CharterVersion, error) {
	releases := slices.Concat(b.paths...)
	if b.distribution != nil {
		releases = append(releases, b.distribution.offered...)
	}
	needy := slices.IndexFunc(b.scenario.Charters, spec.NeedsSecondVersion)
	old := slices.IndexFunc(releases, (*release).knowsOnlyFirstCharter)
	switch {
	case old >= 0 && needy >= 0:
		return 0, fmt.Errorf("charters[%d]: %s knows only version 1, which has no demotions, and no quota in a sealed space",
			needy, checkers.DescribeRelease(releases[old].Release))
	case old >= 0:
		return op.CharterV1, nil
	case needy >= 0 || b.settings.Against == "": // checkRunnable keeps an older build out of such a run
		return op.CharterV2, nil
	}
	against, err := b.openBuild(b.settings.Against, "")
	if err != nil {
		return 0, fmt.Errorf("--against: %w", err)
	}
	if against.knowsOnlyFirstCharter() {
		return op.CharterV1, nil
	}
	return op.CharterV2, nil
}

func (r *release) knowsOnlyFirstCharter() bool {
	return kernel.Release(r.Protocol).Charter() == op.CharterV1
}

// charterOf returns the charter for a space's genesis. The space's hosts must be assigned already.
func charterOf(s *Scenario, all *layout, space int, newest op.CharterVersion) op.Charter {
	i := slices.IndexFunc(s.Charters, func(c Charter) bool { return c.Space == s.Spaces[space] })
	if i < 0 {
		return op.Charter{Version: newest}
	}
	c := s.Charters[i]
	made := op.Charter{Resolver: op.Resolver(max(0, slices.Index(spec.Resolvers(), c.Resolver))), Delegation: c.Delegation, Secrecy: op.Secrecy(slices.Index(spec.Secrecies(), c.Sealed)), Quota: c.Quota}
	if c.Version != op.CharterV1.Number() {
		made.Version = newest
	}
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
