package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// editorDay covers APP-EDITOR.
func editorDay() Scenario {
	return appDay("editor-day", "Users write, review and merge documents together. No block may be orphaned, and no unaccepted edit shown.", "editor", 200)
}

// sharedDocument covers APP-EDITOR. One user makes all changes of structure, because concurrent ones still misplace text.
func sharedDocument() Scenario {
	s := base("shared-document", "Users edit the same few blocks under partitions. Each must be shown what was meant.")
	s.Nodes, s.Duration, s.Sample = 8, 24*time.Second, 6*time.Second
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "ann", Count: 1, Kernel: wire.Newest, Role: "member"}, {Name: "bob", Count: 1, Kernel: wire.Newest, Role: "member"},
		{Name: "remote", Count: 1, Kernel: wire.Newest, Role: "member"},
	}
	remote := fault.Who{Groups: []string{"bob", "remote"}}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: remote, When: between(7*time.Second, 12*time.Second)}},
		{Spec: &fault.PartitionSpec{Who: remote, When: between(17*time.Second, 22*time.Second)}},
	}
	s.Work = []Work{
		{Spec: &workload.Coediting{Groups: []string{"owners"}, Users: 1, Operations: 50, Moves: []string{"split", "merge", "insert", "row", "column", "accept", "accept"}}},
		{Spec: &workload.Coediting{Groups: []string{"people", "remote", "bob"}, Users: 4, Operations: 130, Moves: []string{"type", "replace", "suggest", "branch", "branch"}}},
	}
	return s
}
