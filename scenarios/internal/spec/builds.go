package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// maxLater limits the builds that a group lists for its later boots.
const maxLater = 16

// newestRelease is the word by which a file names the build of the newest release, such as v0.7.
const newestRelease = "newest-release"

// resolveNewest replaces the words for the newest builds, so that a plan means the same in later releases.
func resolveNewest(s *Scenario) {
	resolve := func(build *string) {
		switch *build {
		case yamlfile.Newest:
			*build = strconv.Itoa(wire.Newest)
		case newestRelease:
			*build = released.Newest().Name
		}
	}
	for i := range s.Groups {
		g := &s.Groups[i]
		resolve(&g.Build)
		for k := range g.Later {
			resolve(&g.Later[k])
		}
	}
	if s.Rollout == nil {
		return
	}
	for i := range s.Rollout.Publish {
		p := &s.Rollout.Publish[i]
		resolve(&p.Release)
		resolve(&p.Rollback)
		resolve(&p.Withdraw)
	}
}

// Builds returns the names of the node builds that a group's hosts run, by boot. The last one stays.
func Builds(s *Scenario, g Group) []string {
	first := cmp.Or(g.Build, strconv.Itoa(int(Release(s, g))))
	if g.Then != 0 {
		return []string{first, strconv.Itoa(int(g.Then))}
	}
	return append([]string{first}, g.Later...)
}

// ReleaseNumber returns the release that the name of a build stands for, if it is a number. Git abbreviates a commit to at
// least four digits, so a longer number is a revision.
func ReleaseNumber(build string) (release int, ok bool) {
	n, err := strconv.ParseUint(build, 10, 16)
	return int(n), err == nil && len(build) < 4
}

// leastRelease returns the release that a build is known to reach without opening it. No commit before release 3 can be
// compiled.
func leastRelease(build string) uint8 {
	if n, ok := ReleaseNumber(build); ok {
		return uint8(n)
	}
	if released := wasmnode.Released(build); released != nil {
		return released.Protocol
	}
	return wire.V3
}

// EmulateBuilds replaces each compiled build of a scenario by this build's node at the same release.
func EmulateBuilds(s *Scenario) {
	for i := range s.Groups {
		g := &s.Groups[i]
		if g.Build != "" {
			g.Kernel, g.Build = leastRelease(g.Build), ""
		}
		for k, build := range g.Later {
			g.Later[k] = strconv.Itoa(int(leastRelease(build)))
		}
	}
}

// OldestRelease returns the oldest release among a group's builds.
func OldestRelease(s *Scenario, g Group) uint8 { return slices.Min(releasesOf(s, g)) }

func releasesOf(s *Scenario, g Group) (all []uint8) {
	for _, build := range Builds(s, g) {
		all = append(all, leastRelease(build))
	}
	return all
}

// checkBuilds checks the keys build and later of the group at a path.
func checkBuilds(at string, g *Group) error {
	errs := []error{InRange(at+".later", len(g.Later), 0, maxLater)}
	if g.Build != "" && g.Kernel != 0 {
		errs = append(errs, fmt.Errorf("%s.build: set either build or kernel", at))
	}
	if len(g.Later) > 0 && g.Then != 0 {
		errs = append(errs, fmt.Errorf("%s.later: set either later or then", at))
	}
	check := func(key, build string) {
		switch n, numbered := ReleaseNumber(build); {
		case build == "":
			errs = append(errs, fmt.Errorf("%s: it is empty; name a release, a revision, a folder or a file", key))
		case Nodeless(g):
			errs = append(errs, fmt.Errorf("%s: signaling services and relays run no node; remove it", key))
		case numbered && (n < 1 || n > wire.Newest):
			errs = append(errs, fmt.Errorf("%s: there is no node release %d; the newest is %d", key, n, wire.Newest))
		case !numbered && g.Liar != nil:
			errs = append(errs, fmt.Errorf("%s: a Byzantine strategy wraps this build's node and cannot run %s; name a release number", key, build))
		}
	}
	if g.Build != "" {
		check(at+".build", g.Build)
	}
	for i, build := range g.Later {
		check(itemPath(at+".later", i), build)
	}
	return errors.Join(errs...)
}

// PinnedBuilds returns the SHA-256 of each compiled build, by name, for the scenario of a plan.
func (s *Scenario) PinnedBuilds() map[string]string { return s.pinnedBuilds }

// WithPinnedBuilds returns a scenario that runs only with the builds that have these hashes.
func WithPinnedBuilds(s Scenario, pins map[string]string) Scenario {
	s.pinnedBuilds = pins
	return s
}
