// Package mutantcheck tests that every mutant in checkers/mutants still applies to the source and type-checks. That takes seconds,
// where building them all takes most of an hour. It also checks the lists of defences beside them. It holds tests only.
//
// # Retired mutants
//
// A mutant is retired, and fails nothing, if the build waives its "property". It is then not built. One without "property"
// is retired if its checker passes only because of such a waiver.
//
// # Defences
//
// Give each rate limit, cap, prohibition and retry of the node an entry in checkers/mutants/defences; nothing checks that
// the lists are complete. An entry describes the "defence", and names its "file", the "mutants" that weaken it, and
// optionally a unit "test" (TestName or folder.TestName). Instead of "mutants", "untested" says why no scenario shows its
// removal. A passing run says nothing about such a defence.
//
// # Harmless edits
//
// The edits in checkers/mutants/harmless must pass every checker. These changes are harmless, within bounds:
//
//   - A delay in node/internal/timing: What still fails is a value above its ceiling: bounds/declared-timing.
//   - A size or rate in node/internal/limits or node/launcher/limits.go: What still fails is a value outside its floor and
//     ceiling: bounds/declared-limits.
//   - A new field in a view, which is counted as skipped: What still fails is a missing or wrong field.
//   - Another order of ties, where the oracle returns an apps.Choice: What still fails is an order that the manual states.
//
// Each host is checked by its own build's limits, but by this build's timing. A new limit needs a line in limits.All and a
// row in checkers/internal/truth/limit_table.go, which also has the limits of v0.1 and v0.2. Numbers on which nodes must
// agree, the ranges of requests' fields and promised durations are not tunable.
//
// A scenario's node.limits, or "--set limits=quorum_writes:1", lowers some limits of native nodes, even below their floors.
// "trace --kind limit" shows which were reached. To make another limit settable, add it to node/internal/limits/lowered.go
// and scenarios/internal/spec/node_limits.go, and enforce it with Lowered.Allows.
//
// An unexpected field still fails if the oracle sets it in other items or states (ViewSpec.Conditional), if it is inside
// user data (apps.Exact) or a graph task's output, or if it reveals something deleted, hidden or closed to that user. The
// checker looks only for the titles, names and texts of deleted or hidden elements, and the ids of hidden ones. Any other
// leak through a new field goes unnoticed until you add the field to the oracle. view_chat is compared by its known fields
// alone.
//
// # Mutants and generated runs
//
// "mutants --generated N" scores the generator. It sweeps with each mutant and "--enforce all" for at most N runs, until
// one fails that does not fail without it. --generator picks the version, --cpu limits the CPU time of each sweep, and
// --sample takes only some mutants, which --seed selects.
//
// With --directed, each mutant also stands for a commit, and gets a directed search with the same limits and the index in
// --corpus. That takes the mutants of the node that a checker catches and that change only bodies of functions. The score
// is that of the directed searches, which run no short tests. --skip-sweep makes only them. For --generated, a mutant needs
// only "about", "file", "find" and "replace". Those in checkers/testdata/blind were written without knowledge of the
// checkers or the generator. Tune neither to them, or they stop measuring anything.
//
//	lgos-sim mutants checkers/mutants --in node/internal/apps,node/launcher --shard 1/4 --generated 130 --score 80
//
// # Random mutants
//
// "mutants --auto" samples the edits that the mutation tester gremlins would make in a package, and counts those that its
// unit tests or any scenario notice. Kill each survivor with a test, or explain why it changes nothing.
//
//	lgos-sim mutants --auto node/crdt --sample 200 --score 85 --explained checkers/mutants/auto/equivalent.yaml
package mutantcheck
