package workload

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Abilities is a set of things that a client may do, beyond the requests that are open to all clients. A run gets the checkers
// that its clients' abilities call for.
type Abilities uint32

// The abilities, with the checkers that they call for.
const (
	CreateRooms       Abilities = 1 << iota // confidentiality and secret
	AnswerAssignments                       // secret
	EditDocuments                           // intent
	EraseText                               // gone
	UpgradeSpaces                           // finality and upgrade
	RunAgents                               // agents
	UsePrivateTasks                         // compute's checks of task frames

	// BasicRequests is the empty set: the client makes only requests that need no ability.
	BasicRequests Abilities = 0
	// AllAbilities is what a client may do that declares nothing.
	AllAbilities = CreateRooms | AnswerAssignments | EditDocuments | EraseText | UpgradeSpaces | RunAgents | UsePrivateTasks
)

// Declarer is a Spec that says what its clients may do, which spares a run the other checkers. A request that needs a further
// ability makes the run invalid.
type Declarer interface {
	// Abilities must depend only on the script. It is called on a new spec, since a shrunk plan has only scripts.
	Abilities(sim.Script) Abilities
}

// ability is a row of the table of abilities. A request is given by its name, or as NAME.FIELD if only that field needs the ability.
type ability struct {
	is       Abilities
	name     string
	requests []string
}

var abilityTable = []ability{
	{CreateRooms, "CreateRooms", []string{"create_room"}},
	{AnswerAssignments, "AnswerAssignments", []string{"submit_assignment"}},
	{EditDocuments, "EditDocuments", []string{"apply_block_op", "suggest_block_op"}},
	{EraseText, "EraseText", []string{"erase_text", "upgrade_space.retention_ms"}},
	{UpgradeSpaces, "UpgradeSpaces", []string{"upgrade_space"}},
	{RunAgents, "RunAgents", []string{"run_agent"}},
	{UsePrivateTasks, "UsePrivateTasks", []string{
		"run_task", "cancel_task", "task_status", "set_terms", "power_status", "compute_status", "add_operand", "remove_operand",
		analyzeReach, analyzeComponents, analyzeRanks, analyzeDependencies, analyzeTaskGroups, analyzePriorities,
	}},
}

// AbilitiesFor returns the abilities that a request with certain fields needs.
func AbilitiesFor(request string, fields ...string) (needed Abilities) {
	matches := func(entry string) bool {
		name, field, hasField := strings.Cut(entry, ".")
		return name == request && (!hasField || slices.Contains(fields, field))
	}
	for _, a := range abilityTable {
		if slices.ContainsFunc(a.requests, matches) {
			needed |= a.is
		}
	}
	return needed
}

// Has reports whether the set includes all of some abilities.
func (a Abilities) Has(some Abilities) bool { return a&some == some }

// String returns the set as a Go expression.
func (a Abilities) String() string {
	var names []string
	for _, row := range abilityTable {
		if a.Has(row.is) {
			names = append(names, "workload."+row.name)
		}
	}
	if names == nil {
		return "workload.BasicRequests"
	}
	return strings.Join(names, " | ")
}

// declaring is the Declarer of this package. It is not exported, so that a spec which embeds a built-in one declares nothing.
type declaring interface{ abilities(args) Abilities }

// AbilitiesOf returns what the client of a built-in kind of script may do.
func AbilitiesOf(s sim.Script) Abilities {
	if w, declares := NewSpec(s.Kind).(declaring); declares {
		return w.abilities(args{list: s.Args})
	}
	return AllAbilities
}

// FollowsOthers reports whether a built-in kind of client keeps to the applications that other clients use. It may make any of
// their requests, and calls for no checker of its own.
func FollowsOthers(kind string) bool {
	_, follows := NewSpec(kind).(interface{ followsOthers() })
	return follows
}
