// Package ci tests one commit within a time budget. It replays the regression plans, runs every scenario, and spends
// the rest on a search that is directed at the changed code, or else on more seeds, and on a sweep. Each distinct failure is
// shrunk, explained and reported once, in the formats that CI systems read.
//
// # Which node is tested
//
// "ci" runs the node that is compiled into its binary. In a clone of lgos-sim, it first compares that node's source, which
// the binary embeds, with the one that you mean. If they differ, it runs nothing and exits 2, in every mode. The node is
// the Go code of node/ without tests and node/browser, the packages that it imports, such as internal/fold, and go.mod. So
// a binary of another commit will do if its node is the same.
//
// If --commit is a commit of the clone, the binary must have that commit's node. If "ci" builds probes, for a directed
// search or a corpus, it must also have that of the working folder. If the flag is left out, or git does not find the hash,
// it must have the node of the working folder, with its uncommitted changes.
//
// Outside a clone, as in a repository of scenarios, nothing is compared. Every output names the commit of the binary. If
// the search is not directed, it also says why, unless you name scenarios and give no --base.
//
// # Phases
//
// All seeds are derived from the first 7 digits of the commit, or from --seed. Compute jobs run on the CPU. Every other
// round uses node release 2 where possible. Without --base, the phase corpus fills --corpus in the place of the directed
// search. With --fail-slower, the phase performance precedes the directed search.
//
// "--seeds N" (or "--runs N") without --budget makes N runs in the sweep, N in the directed search, and at most N in the
// rounds.
//
// Before a directed search, plans and scenarios run with its probes. Unless you give --nodes or --against, a scenario
// without "expect" then has its smaller test size. If it does not pass at that size it runs at its usual one, and a failure
// of the small run counts as one of the directed search.
//
// # What counts
//
// A scenario that "ci" made smaller, mutated or gave another editing trace counts as varied. In the built-in plans and in
// generated runs, a violated conformance rule is a warning. The plans of --plans keep their verdicts. --enforce chooses the
// rules that fail generated runs and all plans, while scenarios keep their own choice. --known names a file of known
// failures.
//
// A run is idle if it is "vacuous" or "invalid" only because a checker, fault, strategy or workload had nothing to do. In
// the phase scenarios, "ci" then tries further seeds until each part is idle in a minority. It exits 2 if a part's idle
// seeds outnumber the others by 5, or if 15 seeds do not settle it. A named scenario that was made smaller is first retried
// at its own size. The same limits apply to the sweep's runs of a named scenario as written. Other idle runs are only
// counted.
//
// A scenario that lacks its model is left out. For an agent in your own file, "ci" first tries to download the model. If a
// named file or every scenario is left out, it exits 2.
//
// Failures are the same if they violate the same property; steps, assertions and idle runs count separately in each
// scenario. The shortest run of each is shrunk and explained. After 8 distinct failures, further ones are only counted, and
// listed on the page.
//
// # Shards
//
// In "--shard I/N", I runs from 1 to N, and 0 means N. Give every shard the same arguments. Each has a fixed part of the
// plans and scenarios, its own seeds for the directed search and the sweep, an N-th of --seeds, and the whole budget. The
// built-in scenarios are divided by their measured cost. In a shared --out, the outputs combine one commit's shards.
//
// # How the budget is spent
//
//   - The budget is wall-clock time: 10 minutes by default, and at least 10 seconds.
//   - Up to 30 % is reserved for shrinking and explaining.
//   - A run may take a quarter of the remaining search time, or 30 seconds if that is more. A file as written may take all
//     of it. So may a scenario that exceeded its share: it gets a second try when the others have run.
//   - The scenarios that add most properties for their cost run first. The rest start at a different one on each commit.
//   - A directed search gets about half of the search time that the scenarios leave, and the sweep always keeps a share. If
//     the probes take over a third of the search time to build, "ci" does without them.
//   - If the budget ends before all plans and scenarios have run and the sweep has started, "ci" exits 2 and estimates what
//     would suffice.
//
// # Outputs
//
// The report, the JUnit file, the summary and the report for GitLab are rewritten before each phase. JUnit names and GitLab
// fingerprints do not depend on the commit. Seeds, digests, replay commands, "binary" and "search" are properties of the
// JUnit suite. GitHub Actions gets at most 10 annotations of each level, of which the last counts the rest.
//
// The summary shows your text as you typed it, with anything that looks like markup in a code span. In the log, text that a
// CI system would take for a command, such as ::error at the start of a line, gets a backslash.
//
// The JUnit file has these classes and cases:
//
//   - lgos-sim.plans.PLAN, lgos-sim.SCENARIO: One for each checker, and "run". A run that never started is an error. Known
//     and older failures are skipped, as are scenarios, steps and assertions (assertions/NAME) that were left out.
//   - lgos-sim.directed, lgos-sim.corpus, lgos-sim.rounds, lgos-sim.sweep: One for each of these phases that ran, with the
//     failures that this phase found first. lgos-sim.directed also has the case "short tests".
//   - lgos-sim.older: One skipped case, if there are older findings.
//   - lgos-sim.ci: One, if "ci" ended with an error or no other case shows its outcome.
//   - lgos-sim.behaviour: "compared with an earlier build", which always passes and lists the differences.
//   - lgos-sim.performance: One, for the comparison.
//
// # Earlier results
//
// Before any work, every command marks its JUnit file "unfinished", and removes the results that it will replace, with
// their explanations, shrunk plans and stories. Inputs, edited plans and stories, baselines and other seeds' runs stay. If
// "run" refuses a scenario file, --out stays too. If a flag does not parse, an existing JUnit file and the report of "ci"
// show that error, and the file of --json is removed.
//
// No run replaces another of the same command. If two scenarios have the same name and seed, "run" calls the second one's
// folders and JUnit cases NAME_2. "ci" refuses two scenarios of one name, and "sweep" warns of them.
//
// A running command keeps a locked file in .lgos-sim-running, beside its results. What a killed one leaves there stops
// nobody, and the next command removes it. On a file system without locks, nothing is refused.
//
// # Older findings
//
// --base takes an lgos-sim binary, or a git revision, which stands for its merge base with HEAD. Every failing run is tried
// with that build. It is older if the base violates every property that the run did. A failure without a property, such as
// a panic, must have the same message in the same run. Building the revision and these runs may exceed the budget.
//
// What the base runs depends on the failing run:
//
//   - A regression plan: That plan, with its own network seed only.
//   - A scenario, also in a round: Its own version of the scenario, at the same seed. If it makes the same plan and passes,
//     it goes on as below.
//   - A run of the sweep or the directed search: The whole plan, and then the shrunk one, each with up to 4 network seeds.
//
// Shrinking can lead from a new bug to an old one. So the shrunk plan is not used for a step or an assertion, nor for a
// property that this build violates with all 4 network seeds of the whole plan.
//
// If --base is a binary, the files of plans and scenarios are compared with the previous commit. Files outside the git
// repository are taken to be unchanged.
//
// # The comparison
//
// --compare takes a git revision, a release, an lgos-sim binary or "none". The default, which applies only with a budget or
// --fail-slower, is the previous commit, or the build's own if there are uncommitted changes. If git lacks that commit, or
// it cannot be built in time, "ci" says so and continues. In a clone, the same holds for any revision that does not
// compile. The gate then has nothing to compare, and exits 2.
//
// A difference from the earlier build is reported as "changed", and does not fail the job. Up to 3 kinds of difference are
// shrunk and explained, and later phases are not compared once one is found. Plans that the earlier build cannot run are
// not changes.
//
// For performance, both builds run the named scenarios, or else these, at 12 or more seeds. They take about 30 CPU-seconds
// in both builds together.
//
//   - calm-gossip, calm-checkpoints, calm-tasks: Delivery, durability, finality and tasks without faults.
//   - gate-late-joiner: Two nodes that catch up with 200 operations.
//   - gate-partition: The recovery from a partition of 10 s.
//   - gate-slow-link: A phone with 256 kbit/s that returns from an outage, with writes to send and to fetch.
//   - gate-old-workers: A job of 5 s on workers of node release 4.
//
// The table has delays (p50, p90, p99), the share of work finished, and bytes sent and stored. It omits what the builds
// measure differently: stored bytes up to v0.4, and traffic if the runs' lengths differ, which a long "tail" prevents.
//
// With --fail-slower or "--performance only", this runs even after failures, and "ci" exits 2 if the comparison is empty or
// unfinished.
//
// In the gate, a metric whose sums exceed the limit passes at last if the seeds that got better make up for half of what
// the others lost. If the seeds are too few for any interval, they are doubled first.
package ci
