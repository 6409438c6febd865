package catalog

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// editorDay covers APP-EDITOR.
func editorDay() Scenario {
	return appDay("editor-day", "Users write, review and merge documents together. No block may be orphaned, and no unaccepted edit shown.", "editor", 200)
}

// sharedDocument covers APP-EDITOR.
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
	everybody := []string{"owners", "people", "remote", "bob"}
	s.Work = []Work{{Spec: &workload.Coediting{Groups: everybody, Users: 5, Operations: 200, Moves: strings.Fields(
		"type type type replace split merge insert delete row column delete-column retype wrap indent move same same same undo undo restore " +
			"suggest suggest accept accept branch branch branch")}}}
	return s
}

// rivalBranches covers APP-EDITOR.
func rivalBranches() Scenario {
	s := base("rival-branches", "Users on both sides of a partition merge branches that replace the same text. Only one of them may count.")
	s.Nodes, s.Duration, s.Sample = 10, 24*time.Second, 12*time.Second
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "remote", Count: 3, Kernel: wire.Newest, Role: "member"}, beacons("beacons", 3),
	}
	s.Spaces = []string{"main"}
	s.Placements = []Placement{{Space: "main", On: []string{"beacons"}}}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "the users make no quorum read"})
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote"}}, When: between(9*time.Second, 18*time.Second)}}}
	s.Work = []Work{{Spec: &workload.Coediting{
		Groups: []string{"owners", "people", "remote"}, Users: 6, Operations: 70,
		Moves: strings.Fields("rival-branches rival-branches rival-branches rival-branches type suggest accept"),
	}}}
	return s
}
