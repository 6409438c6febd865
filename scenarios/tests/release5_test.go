package tests_test

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestEveryReleaseWorksWithRelease5(t *testing.T) {
	const story = `duration: 14s
groups:
  - {name: newest, count: 1, role: owner}
  - {name: four, count: 1, role: member, kernel: 4}
  - {name: first, count: 1, role: member, build: v0.1}
  - {name: second, count: 1, role: member, build: v0.2, later: [5, v0.2]}
work: [{kind: chat, operations: 24}]
faults: [{kind: tab-crash, groups: [second], times: 2, begin: 4s, restart: {least: 1s}}]
steps:
  - {at: 2s, by: second, do: create_goal, with: {title: Ship}}
assert:
  - {groups: [newest, four, second], view: view_goals, field: goals.title, equals: [Ship]}
`
	passStory(t, story, scenarios.Settings{})
}

// blockOpStory has Bob make a block operation. The groups spell out a release, as the examples of v0.2 do.
func blockOpStory(release, op string) string {
	return strings.NewReplacer("RELEASE", release, "OP", op).Replace(`duration: 6s
groups:
  - {name: ann, count: 1, role: owner, kernel: RELEASE}
  - {name: bob, count: 1, role: member, kernel: RELEASE}
steps:
  - {by: ann, do: create_document, as: d, with: {title: Notes}}
  - {by: ann, do: view_document, with: {document: $d}, as: v}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.0.block, op: OP}, unchecked: true}
`)
}

func TestAgainstKeepsNewBlockOperationsOnNewHosts(t *testing.T) {
	for _, c := range []struct {
		release, op string
		want        int
	}{{"5", "split", 2}, {"5", "unwrap", 1}, {"4", "split", 2}} {
		got := runStory(t, blockOpStory(c.release, c.op), scenarios.Settings{Against: "4", AgainstShare: 1}).Record.Against
		if len(got.Hosts) != c.want {
			t.Errorf("%s on release %s: hosts %v got the build, want %d of them; notes: %q", c.op, c.release, got.Hosts, c.want, got.Notes)
		}
	}
}

func TestDeniedStepNamesTheReleaseThatItNeeds(t *testing.T) {
	const want = "the block operation unwrap needs node release 5, and the host runs release 4"
	steps, _ := runStory(t, blockOpStory("4", "unwrap"), scenarios.Settings{}).Record.Verdict("steps")
	if len(steps.Violations) != 1 || !strings.Contains(steps.Violations[0].What, want) {
		t.Errorf("got %+v, want one violation with %q", steps.Violations, want)
	}
}
