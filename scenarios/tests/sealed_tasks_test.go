package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestSealedTasksFollowTheirUsers(t *testing.T) {
	passStory(t, promiseStory(t, "sealed-task-users"), scenarios.Settings{})
}

// TestOlderReleasesKeepSealedTasks has hosts of release 4 refuse tasks in a sealed space, and relay those of the others.
func TestOlderReleasesKeepSealedTasks(t *testing.T) {
	const story = `duration: 12s
spaces: [main]
charters: [{space: main, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: four, count: 1, role: member, device: laptop, kernel: 4}
  - {name: released, count: 1, role: member, device: laptop, build: v0.2}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {by: four, do: consent, with: {on: true}, reply: unsupported}
  - {by: four, do: run_task, with: {name: prefixsum.u32, input: [1, 2]}, reply: unsupported}
  - {by: released, do: set_terms, reply: unsupported}
  - {by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: [1, 2], quorum: 1, workers: 1}, as: sums}
assert:
  - {step: sums, field: output, equals: [1, 3]}
`
	passStory(t, story, scenarios.Settings{})
}
