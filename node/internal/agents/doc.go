// Package agents runs agents for a node's user (NODE-2, TASK-5). The sandbox is outside the node, which sees an agent
// only as the outcomes of its steps. Those may come from workers, so this package trusts none of them: it enforces the
// lists of requests and the limits on calls itself.
//
// An agent's queries and proposals go through the node's router like a client's requests, so rights, domain rules,
// encryption and durability apply to them unchanged. Runs are not kept on disk: a restart ends them.
//
// # Built-in agents
//
//   - summary posts a TextRank summary of "sentences" sentences: 3 by default, and at most 8. With "generate" it uses
//     text.generate. It outputs {summary, message, messages}.
//   - search covers one "channel", or all if there are at most 48. Its "limit" is 5 by default, and at most 15. It outputs
//     {hits: [{message, text, score}], searched}.
//   - linker ranks by title the newest 100 documents, goals and courses, and the tasks of each column, that have no link to
//     its element. It posts the best 5 as the hint "links", and outputs {about, links: [{element, type, title, score}],
//     method}.
//
// Their heuristics split words at spaces and ASCII punctuation. The argument "models" is true, or lists some of these:
//
//   - text.embed.multilingual ranks and classifies across languages. "triage" then posts the hints "intent", "{class,
//     method}", and "route", up to 3 messages that fit another channel.
//   - text.instruct writes summaries, completions, digests, and lessons for the "topic" of "course", which the hint
//     "origin" marks. It is given no text that is mostly in a non-Latin script.
//
// # Failures
//
// The "failure" of a run is one of these:
//
//   - module: an unknown or invalid module.
//   - fuel, memory, stack, size, calls or proposals: that limit was exceeded. The scenario "hostile-agents" runs the
//     built-in agents named "hostile/…", which each attack one limit or try a forbidden request.
//   - deadline: a call came after the deadline.
//   - trap: an illegal instruction or access.
//   - error: a reported error, a panic or an exit.
//   - compute: there is no device or worker.
//   - session: another user has signed in. There is no log.
//
// # Sources
//
// Under charter version 3, an agent's hint or message names its sources: up to 6,000 elements that the run was shown,
// without hints and links. It counts as deleted, also in queries, while a source is deleted, and for good once a message
// among them is edited or a block removed. Editing within a paragraph leaves it. An agent's other writes, such as a course,
// are the user's own and stay.
package agents
