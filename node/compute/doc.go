// Package compute shares computing power among nodes: offers, assignment by lottery, results, and acceptance by a
// quorum. All of these are operations of a space, so a node can rebuild its knowledge of a task from the log. To this
// package a compute kernel is only a name, with input and output bytes that are compared for equality.
//
// The workers of a task are the first k, by lottery, of the devices whose last effective offer in the task's causal
// past gives consent, excluding the requester's own. A worker runs nothing unless its user allows it at that moment.
// A task with commit-reveal hides the results until the requester has fixed which ones count: see round.
//
// # Commit-reveal
//
// It costs two operations for each worker:
//
//  1. Each worker signs a compute.commitment: a SHA-256 of the task, its device, a secret salt and the output.
//  2. The requester names "workers" commitments in a compute.close. If no further worker can be asked, 2 × "quorum" − 1
//     commitments are enough, and at its last timeout "quorum" are.
//  3. The named workers sign a compute.reveal, and a quorum of equal ones wins.
//
// There is one round, since a later vote could be a copy. So "quorum" workers that reveal a wrong result or none can cause
// "no-quorum". After a close with fewer commitments, a single one can.
//
// Workers can still share a result on purpose, or copy from an earlier task with the same input.
//
// # Retries
//
// A worker repeats a failed job or model download up to four times.
package compute
