package generate_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func isOld(g spec.Group) bool { return g.Liar == nil && (g.Kernel != 0 || g.Build != "") }

func hasOld(s *scenarios.Scenario, groups []string) bool {
	return slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return isOld(g) && slices.Contains(groups, g.Name) })
}

// hasOldIn returns a test for a workload of one type that gives a duty to hosts of an old release.
func hasOldIn[W workload.Spec](duty func(W) []string) func(*scenarios.Scenario) bool {
	return func(s *scenarios.Scenario) bool {
		return slices.ContainsFunc(s.Work, func(work spec.Work) bool {
			w, isKind := work.Spec.(W)
			return isKind && hasOld(s, duty(w))
		})
	}
}

func thiefPrecedesRotation(s *scenarios.Scenario) bool {
	return slices.ContainsFunc(s.Faults, func(f spec.Fault) bool {
		theft, isHosting := f.Spec.(*fault.BadHostingSpec)
		if !isHosting || theft.Serves != fault.ServesRetiredKey {
			return false
		}
		i := slices.IndexFunc(s.Rollout.Publish, func(p spec.Publication) bool { return p.RotateKey })
		return theft.Begin < s.Rollout.Publish[i].At
	})
}

func restartsFromSnapshotsBeforeReturn(s *scenarios.Scenario) bool {
	hasAbsentees := slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Name == "absentees" })
	return hasAbsentees && s.Node.Limits.SnapshotThreshold > 0 && s.Charters[0].Sealed == ""
}

func TestVersion5DrawsWhatVersion4Fixes(t *testing.T) {
	const runs = 1000
	all := map[int][]scenarios.Scenario{}
	for n := range runs {
		for _, version := range []int{4, 5} {
			all[version] = append(all[version], generate.Scenario(generate.Stream{Rand: sim.Seed(5).Stream(fmt.Sprint(n))}, version))
		}
	}
	for _, c := range []struct {
		name  string
		least int
		has   func(*scenarios.Scenario) bool
	}{
		{"a thief before the rotation", 8, thiefPrecedesRotation},
		{"old workers of private tasks", 4, hasOldIn(func(w *workload.Tasks) []string { return w.Workers })},
		{"old requesters of private tasks", 4, hasOldIn(func(w *workload.Tasks) []string { return w.Requesters })},
		{"old beacons", 4, func(s *scenarios.Scenario) bool { return len(s.Placements) > 0 && hasOld(s, s.Placements[0].On) }},
		{"old owners", 20, func(s *scenarios.Scenario) bool { return isOld(s.Groups[0]) }},
		{"launchers in several groups", 4, func(s *scenarios.Scenario) bool { return s.Rollout != nil && len(s.Rollout.Groups) > 1 }},
		{"concurrent work after a late restart", 40, restartsFromSnapshotsBeforeReturn},
		{"phones and no old hosts", 70, func(s *scenarios.Scenario) bool {
			hasPhones := slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Name == "travellers" && g.Up <= 1e6 && g.Down <= 1e6 })
			if hasPhones && slices.ContainsFunc(s.Groups, isOld) {
				t.Error("a run with phones has old hosts")
			}
			return hasPhones
		}},
		{"a partition that returns", 10, func(s *scenarios.Scenario) bool {
			return slices.ContainsFunc(s.Faults, func(f spec.Fault) bool {
				partition, isPartition := f.Spec.(*fault.PartitionSpec)
				return isPartition && partition.Count > 1
			})
		}},
	} {
		count := map[int]int{}
		for version, list := range all {
			for i := range list {
				if c.has(&list[i]) {
					count[version]++
				}
			}
		}
		t.Logf("%d runs have %s", count[5], c.name)
		if count[4] != 0 || count[5] < c.least {
			t.Errorf("%s: in %d runs of version 4 and %d of version 5, want none and at least %d of %d", c.name, count[4], count[5], c.least, runs)
		}
	}
}
