// Package search looks for failures that single runs do not show. It sweeps generated scenarios, directs runs at a
// change, and shrinks failing runs.
//
// # Shrinking
//
// Shrink applies delta debugging to the plan's spaces, hosts, client scripts, faults and requests, and then simplifies the
// network, the nodes, the faults and the times.
//
//   - The same failure. A change is kept if the checker's first violation is of the same property. A checker without
//     properties only has to fail again. A panic must come from the same source line, and an invalid run must have the same
//     "problem".
//   - Stable or fragile. The result is "fragile" unless it also violates the property with 3 other network seeds and at
//     least 20 % jitter. A fragile plan replays exactly, but may stop failing after an unrelated change. If it fails with
//     fewer of those seeds than the input does, "shrink" also saves the last plan that did not, as shrunk-robust.yaml. It
//     finds that plan by bisection, and keeps up to a fifth of its runs for that.
//   - Effort. It makes up to 200 runs (--max-runs), and Ctrl-C keeps the smallest plan so far. Between the first run and
//     the last, only the failing checker runs.
//   - Runs that never end. If the run was cut short, "shrink" allows 32,768 events and doubles that until the failure
//     appears. Remove the plan's max-events: line once the bug is fixed.
//
// The shrunk plan waives checkers that have nothing left to check, and drops the required share of durable requests unless
// that is what failed.
//
// A fault's delays and skews become smaller and round, which shows how little the failure needs. Its probabilities become
// 1, which leaves nothing to chance. A fault is never made harsher if a step or an assertion failed, since that could break
// them on a correct node too. Faults that were added from Go keep their numbers.
//
// A smaller run can break a bound for a reason of its own. With few requests left, for example, a write that waits for the
// first connections decides a percentile. So "shrink" first finds the faults, Byzantine hosts or limits of the network
// without which the bound holds, and prints them as "cause". Each smaller plan must fail with that cause, and pass without
// it. It may also narrow a bound on a percentile, with "from" and "to", to a period in which slow work began.
//
// # Stories
//
// --story turns a shrunk plan of at most 1,000 requests into steps, and reduces them further unless a step or assertion
// failed. Identities change, times are rounded and a clock's skew keeps only its bound, so up to 24 seeds are tried. The
// first that fails becomes the story's "seed". The fix of a bug may be to deny a request, so steps get "reply: any",
// beginning with the first step of a host whose request the violation names. If it names no write, all steps do.
//
// For external nodes, a violation of history becomes an assertion on the wrong read, if one read shows it, or a step that
// expects a reply. "linearizability" has no story, because it depends on which requests overlap in time, and a fix changes
// that.
//
// If no seed fails with the same property, "shrink" writes only the plan and exits 2. That happens if the failure depends
// on exact times or ids, on an id within a text or file, on a request that is no map with a name, or on a checker that
// needs its workload, as for editing traces and "coediting".
//
// # Bisection
//
// "bisect" follows first parents through the commits that change the node. Each commit's compiled node replaces the newest
// release on the plan's honest hosts, and runs with up to four network seeds.
//
// A commit is "bad" if a run violates the property, even by a known defect. It is "skipped" if no run had a case of the
// property, or its node does not compile, lacks something that the plan needs, or panics for another reason. "bisect" exits
// 2 if commits just before the first bad one were skipped, the bad revision passes, or the good one fails.
//
// # Directed search: what has changed
//
// The change begins at the merge base of HEAD and the revision, so commits that only "main" has are no part of your branch.
// main... means the same as "main". If git knows no merge base, as in a shallow clone, the change begins at the revision
// itself. It ends at the working folder.
//
// The search compares the Go files of node/, tracked or not, apart from tests and node/browser, and the module's other
// packages that these import. It reads git's objects, and changes neither the repository nor its index.
//
// A new or changed line counts as the statement that it belongs to: a "case" as its body, and a signature as the
// function's. A deleted line counts as the block around it. A constant, package variable, type or field counts as its uses
// in the node, also through other constants, types and fields, and its line has run if any of them has. Comments, layout
// and moves within a package do not count. The search cannot aim at a deleted method, a changed field that no function
// names, go.mod or an embedded file, and a note lists these with their files.
//
// Uses are found by name, so a field's include those of its namesakes in other types, and a few are missed. A changed "if"
// has run once its condition was evaluated.
//
// # Directed search: probes
//
// The search builds the working folder with a probe in each changed block, as a compiler overlay. Go's build cache keeps
// the result, but the first build compiles the changed packages and all that import them. Child processes make one run at a
// time, and count the steps of honest hosts in which each block ran. Probes change no digest. Nodes that run as compiled
// builds have none.
//
// That a changed line has run says little, since it may have done what the old line would have. So the probed node also
// evaluates the old version of each changed condition or value, and notes a difference whenever the two disagree. This
// covers deleted conditions and assignments, and expressions that use a changed numeric constant.
//
// The old expression must still compile in its place, and must provably have no side effect. A call through an interface,
// for example, prevents that proof. The search then compares only the operands that were edited, which can differ although
// the whole does not. New code and a deleted call have nothing to compare, so there every changed statement that runs
// counts as a difference.
//
// "ci" repeats in its own process the first plan or scenario that reaches the change, and each new failure. If such a run
// differs, "ci" exits 2: either the binary was not built from the working folder, or the node is not deterministic. "sweep
// --directed" needs no rebuild to search, and says if you need one to replay.
//
// # Directed search: how runs are chosen
//
// "sweep" counts the time of the short tests neither for --for nor in its row "cost". "ci" runs them in its first shard,
// and stops them after half of the directed search's time, which fails nothing.
//
// Each file of the node has owners: the themes of focused runs and the built-in scenarios that are about it.
// scenarios/internal/owners/table.go lists them. For example, the theme "tree" owns node/crdt/tree.go. A changed constant
// counts for the files that use it.
//
// The owners get about the first 3 CPU-seconds and half of the rest, whatever the search learns. Each changed file gets as
// much, and its first owner the most. The other half goes to broad runs, all themes and the owning scenarios: mostly to
// those that have made differences, above all at probes that few runs have reached.
//
// Among generated runs of one kind, the search prefers those that resemble the successful ones. With --nodes or a
// --generator before 6 there are no focused runs, and with --theme or --focused only those.
//
// An owning scenario gets a new seed for each run, and its test size or --nodes. At another size than its own it counts as
// varied. It has no recipe, so the "first" command of its finding replays unshrunk.yaml. A run that is idle fails nothing,
// nor in "ci" does one that reaches a limit. "ci" tries each failure on the base.
//
// With "--seeds N" and no time limit, the same seed, change and corpus give the same runs on any number of cores.
//
// # Directed search: gaps
//
// A gap names one of these:
//
//   - A changed statement that fewer than ten runs reached: A bug seldom shows in every run.
//   - A condition that was never true or never false, or a condition or value that never differed from the old one: Either
//     the edit changes nothing, or no run has tested it.
//   - A condition or value that differed every time: The search cannot tell the runs in which that matters from the others.
//   - A condition that could not be compared, or the first changed statement of a function in which nothing could: The
//     search knows only that the code ran.
//
// "ci" has the lines and gaps in summary.md, and a warning at each unreached place among its annotations. The page of "ci"
// or "sweep --directed" lists the gaps, and marks the lines in the diff. Plans, scenarios and directed runs count, but the
// phase sweep has no probes. A shard knows only its own runs, so its annotations are notices. A line that ran may still be
// wrong in a way that no checker sees.
//
// # Directed search: the corpus
//
//   - "ci --corpus FOLDER" without --base: The folder is filled, in a phase corpus that has the time of a directed search.
//     Its failures count.
//   - "sweep --corpus FOLDER": The folder is filled. The sweep makes only new runs, keeps no history and uses no workers.
//   - "ci --base REV --corpus FOLDER", "sweep --directed --corpus FOLDER": The folder is only read. If it is missing or has
//     no usable runs, a note says so.
//
// Each seed and shard has one file reach-….json with its last 20,000 runs, and the newest 30 files stay. A second search
// with the same seed continues after those runs. A file has only recipes, and each suggested run is made again, so a stale
// corpus only costs time. A damaged file is ignored with a note, and one of a later generator or another --nodes silently.
//
// # A sweep's history and workers
//
// The first 20 findings of each kind keep a folder under --out. Every run has a row in sweeps.sqlite, whose tables
// scenarios/search/history_sqlite.go documents. Another binary, seed, generator, theme, scenario, data file, compiled node,
// setting, size, --strict, --max-mem, --fresh or --ahead starts a new sweep in the same file. A sweep with external nodes,
// extensions or an "embedding" always starts again, and refuses --resume, because it cannot know what they depend on. A
// data file that changes during a sweep, or differs at a worker, ends it with an error. A sweep with --directed or --corpus
// keeps no history and uses no workers.
//
// The result does not depend on the workers, since the sweep chooses each run from earlier results in order. Another worker
// repeats a dead worker's run, and a run that kills three processes is "unknown". After a network cut, workers and the
// sweep retry for up to 10 minutes. Workers end with the sweep. The plans and records of findings also stay in the server's
// object store for 30 days.
//
// In a NATS account that requires stream sizes, a sweep reserves up to 400 MiB, or a quarter of the account's storage.
package search
