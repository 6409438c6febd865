// Package explain says what is known about a failed run: the violation, the steps from the faults and the client request to it, what
// the hosts state about a delay, the first time at which two honest states differed, when the failure became likely, and what one
// fault contributes. It reruns the plan several times and checks nothing itself: it starts from the fields of a checker's violation.
//
// # The violation and its cause
//
// "explain" follows the violation for which the plan was shrunk, or else the earliest. If nothing failed, it follows the
// first violation by a known defect, and it exits 2 if there is none.
//
// The first row, "wrong", has the violation in under 40 words. The row "fails" names the property, with its statement or
// the checker's whole message. Between them is a row "cause", but only if the hosts' waits, the checker's facts or a base
// establish one. Checkers give such facts for a key that reaches a removed user, and for a worker that is convicted for its
// rounding.
//
// # Waits
//
// If work is delayed by 0.5 s or more, "explain" asks its host at 48 times what holds it back, and then asks the peers that
// the answer names. Each such chain ends at a fault, a full link, a Byzantine peer, a host's own decision, or a host that
// states no wait. The waits establish a cause if, at half of those times, no chain ends in the last way. A fault that has
// ended is no cause of a missed deadline, which allows for it.
//
// A node states the waits of deliveries, writes, quorum reads, remote views, content, private tasks and its search for
// neighbours; node/internal/wait lists the reasons. It states none for public tasks, agents, votes and updates. Nodes up to
// v0.7 state none at all, so their delays get the other rows without a cause.
//
// # Rows and marks
//
//   - "wait": A chain, and for how long it was stated. Brackets have each reason's name and the file that decides it.
//   - "link": The rate of a full link, and its load by kind of frame, by peer, and in repeats. A link is full while it
//     carries 75 % of its rate, or its queue needs a second to drain.
//   - "lost", "parted": How a host lost an operation, or its last link to the others.
//   - "[changed code ran: …]": The step ran these changed lines. Only the explanations that "sweep --directed" and a
//     directed "ci" write have this mark.
//   - "<- the first thing missing": No single step is wrong. The line says what should have followed.
//   - "whose wrong part depends on operation …": The host had applied it, and without it that part of the view would be
//     right.
//   - "neighbour", "connected": A host compares heads only with its neighbours, the peers in its active view of the space.
//     Both words give the view of the host that lacks the operation, whose peer may have left.
//   - "sent at", "receives": When the sending step had used its CPU time, and when the receiver began to handle the packet,
//     which a busy or frozen host does late.
//   - "rights": The latest changes of the user's rights, and their causal order with the write.
//   - "value": Competing writes and why one wins, except in texts, lists, trees and encrypted operations. For the workload
//     "history", the write that a read missed, also on external nodes.
//   - "final": The checkpoint that covers the write, and the latest upgrades and forced checkpoints.
//   - "erasure": The lists that name its text, and since when the host lacks that.
//   - "rounds": Failed quorum writes. A round that had no link to any beacon is not counted.
//   - "full": A queue that stayed at its limit until a liveness deadline, by 100 samples.
//   - "stable", "fragile": The same measure as in "shrink".
//   - "differ": The first moment at which two honest hosts had the same operations but different state.
//   - "trace": How many steps causally precede the wrong one.
//   - "slowest": For a failed upper bound on a delay: the operation, request or task that the story follows, and the
//     longest part of its time. It is the oldest that did not finish, or else the slowest.
//   - "output": For a failed bound on "wrong results accepted": where the first such output differs from the reference's.
//     Numbers count from 0. A violation of compute says this itself.
//   - "onset": Whether the run fails at any timing, at some or at no other, or from which time it is likely to fail. It is
//     rerun with 6 other network seeds from each of 8 moments. "--moments 0" skips them, and "stable". A plan with luck-at
//     has no such row. Without --moments or --tries, both are left out if their reruns would take "explain" beyond 8
//     CPU-seconds.
//
// # Comparing with a base
//
// "explain --base OTHER" compares the run with that of a git revision or a binary, as "ci --base" and "sweep --directed" do
// for their shrunk plans. If the base does not have the failure in this plan, the "cause" is the first event in which the
// builds differ. Otherwise a row "change" says so.
//
// For a revision, the cause names the changed lines that ran in that step, which it learns from probes. Wrong state can
// stay hidden for a while. So if no changed expression had another value in that step, the cause also names the first step
// in which one had, or else the last step that ran a changed line. The first difference of a large change may be a harmless
// one.
package explain
