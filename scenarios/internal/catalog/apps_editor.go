package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// editorDay covers APP-EDITOR.
func editorDay() Scenario {
	return appDay("editor-day", "Users write, review and merge documents together. No block may be orphaned, and no unaccepted edit shown.", "editor", 200)
}

// coediting returns a scenario in which users on both sides of two partitions work on one document.
func coediting(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample = 8, 24*time.Second, 6*time.Second
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: 4, Role: "member"},
		{Name: "ann", Count: 1, Kernel: 4, Role: "member"}, {Name: "bob", Count: 1, Kernel: 4, Role: "member"},
		{Name: "remote", Count: 1, Kernel: 4, Role: "member"},
	}
	remote := fault.Who{Groups: []string{"bob", "remote"}}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: remote, When: between(7*time.Second, 12*time.Second)}},
		{Spec: &fault.PartitionSpec{Who: remote, When: between(17*time.Second, 22*time.Second)}},
	}
	return s
}

// sharedDocument covers APP-EDITOR.
func sharedDocument() Scenario {
	s := coediting("shared-document",
		"Users type, suggest and branch in the same few blocks under partitions, while one changes the structure. Each must get what was meant.")
	s.Work = []Work{
		{Spec: &workload.Coediting{Groups: []string{"owners"}, Users: 1, Operations: 50, Moves: []string{"split", "merge", "insert", "row", "column", "accept", "accept"}}},
		{Spec: &workload.Coediting{Groups: []string{"people", "remote", "bob"}, Users: 4, Operations: 130, Moves: []string{"type", "replace", "suggest", "branch", "branch"}}},
	}
	return s
}

// structureConflicts shows the faults that the editor's format still has.
// It covers APP-EDITOR.
func structureConflicts() Scenario {
	s := coediting("structure-conflicts",
		"Users delete and split the blocks in which others type. The editor then misplaces text, so the checker intent must fail.")
	s.Work = []Work{{Spec: &workload.Coediting{
		Groups: []string{"owners", "remote", "people"}, Users: 5, Operations: 120,
		Moves: []string{"type", "type", "type", "split", "insert", "delete", "delete", "row", "column"},
	}}}
	// Whatever the seed, two users also make the same split.
	split := map[string]any{"document": "$notes", "block": "$notes.2", "op": "split", "at": 2}
	s.Steps = []script.Step{
		{At: 5 * time.Second, By: "ann", Do: "create_document", With: map[string]any{"title": "Notes", "content": "abcd"}, As: "notes"},
		{At: 6 * time.Second, By: "ann", Do: "view_document", With: map[string]any{"document": "$notes"}},
	}
	for _, user := range []string{"ann", "bob"} {
		s.Steps = append(s.Steps,
			script.Step{At: 9 * time.Second, By: user, Do: "view_document", With: map[string]any{"document": "$notes"}},
			script.Step{At: 9 * time.Second, By: user, Do: "apply_block_op", With: split})
	}
	s.Expect = []string{"fail intent"}
	return s
}
