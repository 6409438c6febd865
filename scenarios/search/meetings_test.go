package search

import (
	"slices"
	"testing"
)

const meetingFeatures = `
name: meetings
duration: 12s
groups:
  - {name: ann, count: 2, role: owner}
  - {name: bob, count: 1, role: member, kernel: 4}
  - {name: servers, count: 1, beacon: true}
spaces: [project]
placements: [{space: project, on: [servers], beacons: 1}]
rollout: {groups: [bob], publish: [{at: 2s, release: 5}]}
work: [{kind: chat, groups: [ann], operations: 60}]
faults:
  - {kind: full-disk, groups: [ann], begin: 4s, end: 7s}
  - {kind: slow, groups: [ann], begin: 8s, end: 11s, extra: 50ms}
  - {kind: offline, groups: [bob], begin: 4s, end: 7s}
`

func TestFeaturesMeetOnOneHostAtOneTime(t *testing.T) {
	o := SweepOptions{Swarm: swarmOf(t, Swarm{Seed: 1}, meetingFeatures)}
	run, _, _, err := o.RunOne(t.Context(), 0, Recipe{0})
	if err != nil {
		t.Fatal(err)
	}
	for pair, want := range map[string]bool{
		"fault full-disk + workload chat": true,
		"fault slow + workload chat":      true,
		"fault offline + rollout":         true,
		"beacons + workload chat":         true,
		"fault full-disk + rollout":       false, // on other hosts
		"fault full-disk + fault offline": false,
		"beacons + fault full-disk":       false,
		"rollout + workload chat":         false,
		"fault full-disk + fault slow":    false, // at other times
	} {
		if slices.Contains(run.Names, pairPrefix+pair) != want {
			t.Errorf("%s is reached: %v, want %v", pair, !want, want)
		}
	}
}
