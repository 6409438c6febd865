// Package agent defines the contract between a node and an agent: a WebAssembly module that acts for a user (NODE-2,
// TASK-5). Package guest implements the agent's side in Go, and docs/lgos/agents.md describes it for other languages.
//
// An agent runs as a series of steps. A step is a pure job: it maps the module, its arguments and the answers to its
// earlier host calls to its next host call, its output or a failure. The node answers the call and runs the next step.
// Every device computes the same bytes for a step, so steps can be given to workers and verified.
package agent

import "slices"

// Format is the newest agent format. A module states its format by exporting a function without parameters or results
// whose name is EntryPrefix followed by the number.
const (
	Format      = 1
	EntryPrefix = "lgos_agent_"
)

// StepJob is the name of the job that computes a step. Its input is an encoded Step, and its output an encoded Outcome.
const StepJob = "agent.step"

// Limits of one run. Sizes are in bytes.
const (
	DefaultFuel = 1_000_000_000 // about one unit for each instruction, counted from the start of the run
	MaxFuel     = 4_000_000_000 // the most that a request may ask for

	MaxModule    = 8 << 20
	MaxMemory    = 64 << 20
	MaxDepth     = 1000 // nested calls; a large function counts as several
	MaxCalls     = 64   // queries, proposals and inferences together
	MaxProposals = 8
	MaxArgs      = 64 << 10
	MaxCall      = 1 << 20 // the argument of one host call
	MaxAnswers   = 4 << 20 // all answers together
	MaxOutput    = 64 << 10
	MaxLog       = 4 << 10 // the rest is dropped
)

// The first byte of an answer to a host call.
const (
	Answered = 0 // the rest is the body of the reply, or the output of the model
	Denied   = 1 // the rest is a CBOR map of "code" and "why", as in a denial
)

// Failure says why a run ended without an output.
type Failure string

// Failures that the sandbox reports.
const (
	BadModule   Failure = "module" // not a valid agent of a known format
	OutOfFuel   Failure = "fuel"
	OutOfMemory Failure = "memory"
	TooDeep     Failure = "stack"
	Trapped     Failure = "trap"  // an illegal instruction, or an access outside the memory
	TooLarge    Failure = "size"  // a call, the answers or the output
	GaveUp      Failure = "error" // the agent reported an error, panicked or exited
)

// Failures that the node reports.
const (
	TooManyCalls     Failure = "calls"
	TooManyProposals Failure = "proposals"
	NotComputed      Failure = "compute"  // no device or no worker computed a step
	TimedOut         Failure = "deadline" // the run took longer than the request allows
	SignedOut        Failure = "session"  // another user signed in
)

// Queries lists the requests that an agent may make as queries. They read one replica and reply at once.
func Queries() []string {
	return []string{
		"view_chat", "list_channels", "find", "query",
		"view_goals", "view_progress", "view_kanban", "view_timeline", "view_dependencies", "view_load",
		"view_courses", "view_course", "view_lesson", "view_gradebook",
		"view_text", "view_blocks", "view_set", "view_values", "view_map", "view_tree", "view_list",
		"view_rooms", "view_room", "view_call", "view_room_messages",
		"view_inbox", "view_channel", "view_chat_participant", "view_chat_project",
		"view_hub", "view_feed",
		"view_documents", "view_document", "get_document_subgraph", "compare_versions",
	}
}

// Proposals lists the requests that an agent may propose. They change a space's content, and never rights, keys,
// consent, the session or where data is stored.
func Proposals() []string {
	return slices.Concat(
		[]string{"create_channel", "create_thread", "send_message", "edit_message", "delete_message"},
		[]string{"add_reaction", "remove_reaction", "edit_text", "mark_text"},
		[]string{"build_course"},
		[]string{"graph_create", "graph_relate", "graph_move", "graph_delete", "graph_set", "graph_add", "graph_remove"},
		[]string{"graph_count", "graph_meta", "graph_assign", "map_put", "map_remove", "tree_move", "tree_remove"},
		[]string{"list_insert", "list_move", "list_set", "list_remove"},
		[]string{"save_room_search"},
		[]string{"post_hint"},
	)
}
