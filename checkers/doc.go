// Package checkers verifies runs: convergence, authorization, compute, delivery, durability and the network protocols.
// Checkers know the scenario's ground truth and see every event. They decode operations themselves, re-derive what nodes
// claim, and must not import the code that they check. Each family of checkers is a package under internal.
//
// # Queries
//
// checkers/internal/model and "truth" answer each question once; the architecture test refuses new private copies.
//
//   - Can this host work? Works, PathWorks, Clock, Serves.
//   - Can this quorum? HasQuorum, CanVote.
//   - Which connections exist? Connections.
//   - Which frame do these fragments make? Frames.
//   - Has this operation effect? HasEffect.
//   - May this user write? MayWrite, HasRole.
//   - Who acts, with which keys? SessionAt, ActsFor, HasKey.
//   - Which operations has this request? Request.Operations, RequestOf.
//   - What does this host hold? AppliedBy, OnDisk.
//   - May this write still wait for its content? keepers.MayWait.
//
// The checkers kept, secret and gone derive their promises from requests and replies, lest they share the design's mistakes.
//
// # Excuses and known defects
//
// A checker first evaluates its property. Only if that fails does it look for an excuse, and then for a known defect of an
// old release.
//
//   - An excuse is declared in the checker's excuses.go, and covers only what no correct node could avoid. It applies only
//     to the properties that list it, and "go generate ./checkers" compares those lists with the calls of FailUnless. A new
//     excuse of convergence, policy or compute needs a plan in scenarios/testdata/excuses that fails without it. "make
//     test-all" replays those plans.
//   - A known defect is named only in the checker's known_defects.go, which maps a violation and its evidence to one. The
//     result goes straight to Violation.Known, so no deadline depends on it.
//   - A model of what an old release computes may name that release. internal/repotest/testdata/release-models.txt lists
//     those files, and the architecture test refuses others.
//
// # Releases in one run
//
// The checker compatibility compares the running releases with each other, and is reported first, since other failures
// usually follow from it. It compares the decoded fields of a sample of each class of frame, about 45 of the first 1,000.
// It compares state value by value, except what only one schema defines or only one host can decrypt. A difference that
// also shows within one release is left to "convergence" and "agreement".
//
// # Deadlines
//
// Liveness deadlines are computed for each run from the network's greatest latency and loss rate, the overlay's diameter
// and the timers that the node declares, within fixed ceilings. The quiescent period is long enough for all to pass.
//
// A host's own deadline leaves out the time in which it was down, frozen or asleep, and one second after it resumes. If it
// needs timers or the disk, it also leaves out the time in a hidden tab or with a full or stalled disk. Your own faults
// count as network faults.
//
// Any fault, even on unrelated hosts, suspends the deadlines of delivery until the network has settled.
// delivery/no-stragglers covers that time. It fails if a host lacks an operation for about two and a half minutes although
// a present or recent neighbour has it. Only a fault on the host, on that peer or on their path excuses that, apart from
// the rare cases in checkers/internal/delivery/stragglers.go.
//
// An accepted write must become durable with the first request for receipts if nothing can have disturbed that. Otherwise
// it has the time to ask all honest neighbours in turn. checkers/internal/durability/request_deadlines.go defines the
// cases. A host that restarts owes its earlier clients no reply.
//
// A write with content also gets the time for all that its host is uploading. It has no deadline if the content may be
// deleted or invalidated, or if too few hosts can keep it.
//
// # Giving up
//
// A failed request is a violation if an honest, reachable peer could have served it in time. "describe checker compute"
// lists the excuses for a failed task. A download is skipped if its link was lost or its chunks were in flight, and so is a
// view or an update that may be invalid or had no source in reach. A failed fetch of durable content is skipped only if w
// hosts that may have given receipts could not serve it.
//
// # Private tasks
//
// Every settled output is compared with the reference, allowing twice the task's tolerance; agreements and convictions must
// meet the tolerance itself. Most strategies accept a wrong result now and then, by design. A wrong result that rests only
// on as many Byzantine workers as the strategy needs, or on a Byzantine validator, is counted in "wrong results accepted",
// and in "wrong results standing" until corrected. Any other is a violation, as is one that an honest referee contradicted
// or that beat an honest worker in a bisection.
//
// task-audit-rate, task-audit-cost, task-fair-lottery and task-wrong-rate are one-sided likelihood-ratio tests of the
// hypotheses in checkers/internal/compute/private_rates.go. Together they fail a correct run with odds under one in a
// million, so they need many trials: about 80 unaudited results in a row at a rate of 20 %. From 32 identities on, the last
// two test a sample of the tasks. Every signature of a Byzantine host that matters is verified, and a sample of the honest
// hosts'.
//
// # Conformance rules
//
// A record lists the violations that only warn under its verdicts' "warnings". A run that also breaks a promise fails, and
// is grouped and shrunk by that promise.
//
// These rules protect users, and fail every run unless they are waived: bounds/response-credit, compute/task-audit-cost,
// compute/task-priority-order, compute/task-transfer-resumes, durability/caches-evicted-first, durability/separate-retry,
// rollout/peer-limits, rollout/poisoner-avoided and signaling/client-lease.
//
// A checker that a scenario expects to fail keeps all its rules, whatever the waivers and "enforce" say.
//
// # Excused and skipped cases
//
// Records count "held" cases, and divide the "skipped" ones into "excused" and not_evaluated. A case is not evaluated if it
// is not due yet, not covered by the promise, or not observable.
//
// The reference model decides which operations are invalidated, so a node cannot excuse itself by reporting one as
// invalidated. The checkers do rely on a node's report of which operations it holds.
//
// A violation counts under its first excuse.
package checkers
