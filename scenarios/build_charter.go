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
	newest := op.CharterV3
	for _, r := range releases {
		needy := r.unknownCharter(&b.scenario)
		if needy >= 0 {
			return 0, fmt.Errorf("charters[%d]: %s %s", needy, checkers.DescribeRelease(r.Release), r.charterLimit())
		}
		newest = min(newest, r.charter())
	}
	if newest == op.CharterV1 || b.settings.Against == "" {
		return newest, nil
	}
	against, err := b.openBuild(b.settings.Against, "")
	if err != nil {
		return 0, fmt.Errorf("--against: %w", err)
	}
	if against.unknownCharter(&b.scenario) >= 0 { // checkRunnable keeps it out of such a run
		return newest, nil
	}
	return min(newest, against.charter()), nil
}

// charter returns the newest charter version that a release knows.
func (r *release) charter() op.CharterVersion { return kernel.Release(r.Protocol).Charter() }

// unknownCharter returns the index of a charter that needs a later release, or -1.
func (r *release) unknownCharter(s *Scenario) int {
	return slices.IndexFunc(s.Charters, func(c Charter) bool { return spec.LeastVersion(c) > r.charter() })
}

// charterLimit says what an older release lacks.
func (r *release) charterLimit() string {
	if r.charter() == op.CharterV1 {
		return "knows only version 1, which has no demotions, and no quota in a sealed space"
	}
	return "knows only versions 1 and 2, which have no checkpoints and no retention"
}

// charterOf returns the charter for a space's genesis. The space's hosts must be assigned already.
func charterOf(s *Scenario, all *layout, space int, newest op.CharterVersion) op.Charter {
	i := slices.IndexFunc(s.Charters, func(c Charter) bool { return c.Space == s.Spaces[space] })
	var c Charter
	if i >= 0 {
		c = s.Charters[i]
	}
	made := op.Charter{Resolver: op.Resolver(max(0, slices.Index(spec.Resolvers(), c.Resolver))), Delegation: c.Delegation, Secrecy: op.Secrecy(slices.Index(spec.Secrecies(), c.Sealed)), Quota: c.Quota}
	made.Version = newest
	if c.Version != 0 {
		made.Version = spec.LeastVersion(c)
	}
	made.RetentionMS = uint64(c.Retention.Milliseconds())
	if made.Version >= op.CharterV3 {
		made.Voters = all.votersOf(s, space)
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
