// Package graphtask computes the tasks that a worker answers from its own replica of a space (TASK-1): a graph query,
// a full-text index and an application's view.
//
// The requester pins a version into the input. The output is a function of that input alone, because a worker whose
// result differs is convicted. It is computed on the state of exactly the version's causal past: rights, equivocations
// and domain rules are judged within that past, whatever the worker has seen since and whoever is signed in there.
// In a sealed space the input also pins the keys with which that past is read. A worker that lacks text of that past gives
// no output.
//
// # Jobs
//
// Inputs and outputs are CBOR maps, and each output also has "version".
//
//   - graph.query takes "query", and gives "elements" or "total".
//   - graph.index takes an optional "type" and "prop". It gives "index", with "elements" in creation order, and sorted
//     "words" as [word, gaps between positions, counts]. search_index takes the whole output.
//   - graph.view takes "view" (view_chat or list_channels) and its "args", without "subscribe". It gives the reply as
//     "view".
//
// The version is the requester's heads, or the operation ids in the input's "version". The output follows from exactly that
// causal past, so it can show what has since been invalidated. A worker that lacks part of it, even a withheld payload,
// waits until its lease ends. A worker that has since erased text of that past declines. The requester then chooses newer
// heads, but a task that names its "version" may fail. The job blocks the worker's node, and a past version costs an extra
// replica in memory.
//
// A task is denied as "limit" above 4,096 heads, 131,072 operations, or 1 KiB of query or arguments. An output above 8 MiB
// becomes "{version, too_large: size}". A job that examines more than 4,194,304 elements, values and words ends as
// "no-quorum".
package graphtask
