package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// rivalBranches has two approved branches replace one number. Cat's also splits the paragraph, and adds another.
const rivalBranches = `
duration: 50s
spaces: [main]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {by: ann, do: create_document, with: {title: Offer, content: Pay 100 euros}, as: d}
  - {at: 5s, by: bob, do: create_branch, with: {document: $d, title: more}, as: b}
  - {by: bob, do: apply_block_op, with: {document: $d, branch: $b, block: $d.2, op: type, at: 4, length: 3, text: "200"}}
  - {by: cat, do: create_branch, with: {document: $d, title: less}, as: c}
  - {by: cat, do: apply_block_op, with: {document: $d, branch: $c, block: $d.2, op: type, at: 4, length: 3, text: "50"}}
  - {by: cat, do: apply_block_op, with: {document: $d, branch: $c, block: $d.2, op: insert, content: '{"type":"paragraph"}'}, as: added}
  - {by: cat, do: apply_block_op, with: {document: $d, branch: $c, block: $d.2, op: split, at: 3}}
  - {at: 12s, by: ann, do: review_branch, with: {branch: $b, verdict: approve}}
  - {by: ann, do: review_branch, with: {branch: $c, verdict: approve}}
`

func shows(field, value string) string {
	return "  - {groups: [ann, bob], view: view_document, with: {document: $d}, field: " + field + ", equals: " + value + "}\n"
}

func TestSecondMergeReportsAConflict(t *testing.T) {
	const first = rivalBranches + "  - {at: 16s, by: bob, do: merge_branch, with: {branch: $b}}\n"
	passStory(t, first+"  - {at: 19s, by: cat, do: merge_branch, with: {branch: $c}, reply: denied}\nassert:\n"+
		shows("blocks.0.text", "Pay 200 euros")+shows("branches.1.status", "open"), scenarios.Settings{})
	passStory(t, first+"  - {at: 19s, by: cat, do: merge_branch, with: {branch: $c}}\ncharters: [{space: main, version: 2}]\nassert:\n"+
		shows("branches.1.status", "merged"), scenarios.Settings{})
}

// TestOnlyTheFirstOfConcurrentMergesCounts has Cat write in a block of her branch before she learns that it has lost.
func TestOnlyTheFirstOfConcurrentMergesCounts(t *testing.T) {
	passStory(t, rivalBranches+`  - {at: 15s, by: cat, do: cut}
  - {by: bob, do: merge_branch, with: {branch: $b}}
  - {by: cat, do: rename_document, with: {document: $d, title: Last offer}}
  - {by: cat, do: merge_branch, with: {branch: $c}}
  - {by: cat, do: apply_block_op, with: {document: $d, block: $added, op: type, at: 0, text: by Friday}}
  - {at: 25s, do: heal}
assert:
`+shows("blocks.0.text", "Pay 200 euros")+shows("blocks.1.text", "by Friday")+
		shows("branches.0.status", "merged")+shows("branches.1.status", "conflict"), scenarios.Settings{})
}

// TestFinalMergeOutlastsAnOlderRival has Cat merge first, but offline.
func TestFinalMergeOutlastsAnOlderRival(t *testing.T) {
	passStory(t, rivalBranches+`  - {at: 15s, by: cat, do: cut}
  - {by: cat, do: merge_branch, with: {branch: $c}}
  - {by: bob, do: rename_document, with: {document: $d, title: Last offer}}
  - {by: bob, do: rename_document, with: {document: $d, title: Very last offer}}
  - {by: bob, do: merge_branch, with: {branch: $b}, reply: final}
  - {at: 25s, do: heal}
placements: [{space: main, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
assert:
`+shows("blocks.0.text", "Pay 200 euros")+shows("branches.1.status", "conflict"), scenarios.Settings{})
}

func TestBranchesThatChangeOtherTextBothCount(t *testing.T) {
	passStory(t, mutantScenario(t, "branches-apart")+"assert:\n"+shows("blocks.0.text", "X")+shows("blocks.1.text", "Y"), scenarios.Settings{})
}
