package generate

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// This file chooses which hosts run which release.

// supplyOldHosts adds hosts that stay with an old release, or that restart with the newest, or go back from it.
func (x *draft) supplyOldHosts(s *spec.Scenario) {
	g := x.group(needs.Group{Name: oldGroup, Role: x.roleOfOldHosts(), Count: x.Int("old hosts", 1, 2), Parts: []needs.Part{needs.Writers}})
	if x.Has(needs.EarlyRelease) {
		g.Kernel = wire.V2
		s.Groups = append(s.Groups, g)
		return
	}
	old, newest := x.old.build, strconv.Itoa(int(nodeRelease(x.Version)))
	if old == "" {
		old = strconv.Itoa(int(x.old.kernel))
		g.Kernel = x.old.kernel
	}
	g.Build = x.old.build
	paths := 4
	if x.Version >= 5 {
		paths = 6
	}
	switch x.Int("releases", 0, paths) {
	case 1, 3:
		g.Later = []string{newest}
	case 2:
		g.Later = []string{newest, old, newest}
	case 5:
		g.Later = []string{newest, old}
	case 6:
		between := x.Int("release", int(x.old.kernel), int(nodeRelease(x.Version)))
		g.Later = []string{strconv.Itoa(between), newest}
	}
	s.Groups = append(s.Groups, g)
	if g.Later != nil {
		x.restart(s, g.Name, x.firstUpdate(), len(g.Later))
	}
}

// roleOfOldHosts returns the role of a group that exists to run an old release.
func (x *draft) roleOfOldHosts() string {
	if x.Version < 5 {
		return "member"
	}
	return needs.Pick(x, "role", "member", "member", "member", "admin", "owner", "guest")
}

// firstUpdate returns the time from which hosts restart with another release.
func (x *draft) firstUpdate() time.Duration {
	return x.TimeOr(4*time.Second, "first restart", time.Second, x.Duration-4*time.Second)
}

// supplyOldRoles gives an old release to a third of the other honest groups, in runs that have old hosts. That release is no
// older than theirs, so it knows the run's charter.
func (x *draft) supplyOldRoles(s *spec.Scenario) {
	if x.Version < 5 || !x.hasOldHosts() || announcesMinimum(s) { // a minimum cuts old hosts off for good
		return
	}
	oldest, newest := x.oldestRelease(s), nodeRelease(x.Version)
	for i := range s.Groups {
		g := &s.Groups[i]
		isTaken := g.Name == oldGroup || g.Name == needs.Deployed || g.Liar != nil || spec.Nodeless(g)
		least := max(oldest, x.releaseNeededBy(s, g))
		if isTaken || least >= newest || !x.OneIn("old role", 3) {
			continue
		}
		if x.Has(needs.Rollout) && least <= groupNamed(s, needs.Deployed).Kernel && x.OneIn("launcher", 2) {
			g.Kernel = groupNamed(s, needs.Deployed).Kernel
			s.Rollout.Groups = append(slices.Clip(s.Rollout.Groups), g.Name)
			x.restart(s, g.Name, x.firstUpdate(), 1)
			continue
		}
		x.runOldRelease(s, g, uint8(x.Int("release", int(least), int(newest)-1)))
	}
}

// runOldRelease starts a group with a release, and sometimes restarts it with the newest.
func (x *draft) runOldRelease(s *spec.Scenario, g *spec.Group, release uint8) {
	const maxCompiledHosts = 3
	isSmall := g.Count > 0 && g.Count <= maxCompiledHosts
	if x.old.build != "" && x.old.kernel == release && release >= wire.V3 && isSmall {
		g.Build = x.old.build
	} else {
		g.Kernel = release
	}
	if x.OneIn("updated", 3) {
		g.Later = []string{strconv.Itoa(int(nodeRelease(x.Version)))}
		x.restart(s, g.Name, x.firstUpdate(), 1)
	}
}

func announcesMinimum(s *spec.Scenario) bool {
	return s.Rollout != nil && slices.ContainsFunc(s.Rollout.Publish, func(p spec.Publication) bool { return p.Minimum > 0 })
}

// oldestRelease returns the oldest release with which a host of the run begins.
func (x *draft) oldestRelease(s *spec.Scenario) uint8 {
	oldest := nodeRelease(x.Version)
	for _, g := range s.Groups {
		oldest = min(oldest, x.releaseOf(&g))
	}
	return oldest
}

// releaseOf returns the release with which a group's hosts begin.
func (x *draft) releaseOf(g *spec.Group) uint8 {
	if g.Build != "" {
		return x.old.kernel
	}
	return cmp.Or(g.Kernel, nodeRelease(x.Version))
}

// releaseNeededBy returns the oldest release that has all that a group's hosts do.
func (x *draft) releaseNeededBy(s *spec.Scenario, g *spec.Group) uint8 {
	least := uint8(wire.V2) // what a workload needs that declares nothing
	switch {
	case g.Service:
		least = wire.V4
	case g.Beacon, x.Has(needs.Signaling):
		least = wire.V3
	}
	for _, w := range s.Work {
		if !namesGroup(reflect.ValueOf(w.Spec).Elem(), g.Name) {
			continue
		}
		_, needed := workload.Needs(w.Spec)
		least = max(least, needed)
		if x.Has(needs.Sealed) && workload.RunsTasks(w.Spec) {
			least = max(least, op.SealedComputeSchema)
		}
		if w.Kind() == upgradeKind {
			least = max(least, wire.V6)
		}
	}
	return least
}

// namesGroup reports whether any list of a spec has a group's name.
func namesGroup(spec reflect.Value, group string) bool {
	for i := range spec.NumField() {
		field := spec.Field(i)
		if !field.CanInterface() {
			continue
		}
		names, _ := field.Interface().([]string)
		if slices.Contains(names, group) || field.Kind() == reflect.Struct && namesGroup(field, group) {
			return true
		}
	}
	return false
}
