package scenarios

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// checkCharters fails if a charter needs a version that a host of its space may lack, by its group's releases or by a rollout.
func (b *builder) checkCharters() error {
	s := &b.scenario
	for i, c := range s.Charters {
		for k, g := range s.Groups {
			if !spec.MayOpen(s, g, c.Space) {
				continue
			}
			releases := b.paths[k]
			if spec.HasLauncher(s, g) {
				releases = slices.Concat(releases, b.published())
			}
			for _, r := range releases {
				if !r.knows(c) {
					return fmt.Errorf("charters[%d]: %s %s; give group %s a newer release, or other spaces than %s",
						i, checkers.DescribeRelease(r.Release), r.charterLimit(), g.Name, c.Space)
				}
			}
		}
	}
	return nil
}

// defaultCharter returns the version of a charter that asks for none: the newest that every release of the run knows, be it a
// group's, one that a rollout publishes or that of Settings.Against. Stored plans rely on the hosts of other spaces counting too.
func (b *builder) defaultCharter() (op.CharterVersion, error) {
	newest := op.CharterV3
	for _, r := range append(slices.Concat(b.paths...), b.published()...) {
		newest = min(newest, r.charter())
	}
	if newest == op.CharterV1 || b.settings.Against == "" {
		return newest, nil
	}
	against, err := b.openBuild(b.settings.Against, "")
	if err != nil {
		return 0, fmt.Errorf("--against: %w", err)
	}
	isTooNew := func(c Charter) bool { return !against.knows(c) }
	if slices.ContainsFunc(b.scenario.Charters, isTooNew) { // mixReleases keeps it out of the spaces that it cannot open
		return newest, nil
	}
	return min(newest, against.charter()), nil
}

// charter returns the newest charter version that a release knows.
func (r *release) charter() op.CharterVersion { return kernel.Release(r.Protocol).Charter() }

// knows reports whether a release knows the least version that a charter needs.
func (r *release) knows(c Charter) bool { return spec.LeastVersion(c) <= r.charter() }

// checkOpens returns why a release cannot open a space, or nil.
func (r *release) checkOpens(sp space) error {
	if sp.charter > r.charter() {
		return fmt.Errorf("build %s cannot open a space whose charter has version %d", r.Name, sp.charter.Number())
	}
	return nil
}

// charterLimit says what an older release lacks.
func (r *release) charterLimit() string {
	if r.charter() == op.CharterV1 {
		return "knows only version 1, which has no demotions, and no quota in a sealed space"
	}
	return "knows only versions 1 and 2, which have no checkpoints and no retention"
}

// charterOf returns the charter for a space's genesis. The space's hosts must be assigned already.
func charterOf(s *Scenario, all *layout, space int, byDefault op.CharterVersion) op.Charter {
	i := slices.IndexFunc(s.Charters, func(c Charter) bool { return c.Space == s.Spaces[space] })
	var c Charter
	if i >= 0 {
		c = s.Charters[i]
	}
	made := op.Charter{Resolver: op.Resolver(max(0, slices.Index(spec.Resolvers(), c.Resolver))), Delegation: c.Delegation, Secrecy: op.Secrecy(slices.Index(spec.Secrecies(), c.Sealed)), Quota: c.Quota}
	made.Version = max(byDefault, spec.LeastVersion(c))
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
