// Package analysis turns a question about the graph of a space into the input of a compute kernel, and the kernel's output
// into elements (TASK-4). Workers get only numbered vertices and edges. docs/lgos/analyses.md introduces it.
//
// Replies are those of run_task, with "result" instead of "output":
//
//	result  {vertices, edges, count, items}     count is the number of items before the limit; ties are in order of creation
//	items   [{element, distance}]               of a search: nearest first
//	        [{size, elements}]                  of components: largest first
//	        [{element, rank}]                   of ranks: highest first; all ranks add up to about 2³⁰
//	        [{element, rank, activity, score}]  of priorities: highest score first
//
// All strategies of verification apply; "bisection" has a step for each round of a ranking, and otherwise one. An accepted
// Byzantine output makes the result wrong, or null if its size is wrong. In a sealed space, a worker needs all the
// requester's key epochs.
//
// # Limits
//
//   - A graph has at most 131,072 vertices and 524,288 edges; "direction: both" counts each relation twice. Under
//     "bisection", rounds times input may have 32 MiB.
//   - A search has a depth of at most 1,024, and a ranking 64 rounds.
//   - An analysis needs workers, and its result does not follow later changes.
//   - The nesting of a document's blocks gives no edges.
package analysis
