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
package compute
