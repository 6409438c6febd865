package tests_test

import (
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestDefectsOfV03 runs stories that each show a known defect of v0.3, which this build must not have.
func TestDefectsOfV03(t *testing.T) {
	for _, c := range []struct{ file, checker, defect string }{
		{"../checkers/mutants/scenarios/edits-behind-writes.yaml", "intent", "ignores-pending-writes"},
		{"../checkers/mutants/scenarios/withdrawals-on-full-disk.yaml", "convergence", "trusts-pending-writes"},
		{"../checkers/mutants/scenarios/private-quorum-read.yaml", "linearizability", "empty-private-reads"},
	} {
		story, err := os.ReadFile(c.file)
		if err != nil {
			t.Fatal(err)
		}
		now, _ := passStory(t, string(story), scenarios.Settings{}).Record.Verdict(c.checker)
		released := strings.Replace(string(story), "role: owner", "role: owner, build: v0.3", 1)
		old, _ := passStory(t, released, scenarios.Settings{}).Record.Verdict(c.checker)
		if len(now.Known) > 0 || len(old.Known) == 0 || old.Known[0].Defect != c.defect {
			t.Errorf("%s: known defects %v, and with v0.3 %v; want %s only there", c.file, now.Known, old.Known, c.defect)
		}
	}
}

// TestPositionsFollowPendingEdits types at a position that exists only after the previous edit, which is not committed yet.
func TestPositionsFollowPendingEdits(t *testing.T) {
	passStory(t, editingStory("", "ab",
		"at: 4s, by: ann, EDIT {block: $v.blocks.0.block, op: type, at: 2, text: c}",
		"at: 4001ms, by: ann, EDIT {block: $v.blocks.0.block, op: type, at: 3, text: d}, reply: accepted",
	), scenarios.Settings{})
}
