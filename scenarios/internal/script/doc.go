// Package script implements a scenario's steps, which are requests that named hosts make at fixed times, and its
// assertions about the hosts' state and the run's metrics.
//
// Each step is a client script of the plan. A Run resolves the names that steps share and reads the hosts' state in the
// simulator's probes, between all events, so it works with both engines and does not affect the nodes.
//
// Package scenarios exports Step and Assertion as aliases, so their fields are public API.
//
// # Shrinking and explaining
//
// A count is easily made wrong by sending nothing. So "shrink" keeps the steps that a failed assertion or step depends on,
// with their times. A number that was too low gets no lower, one that was too high stays too high, and any other value
// stays the same.
//
// "explain" follows those steps' operations to the failing host. For an upper bound on a delay, it follows the slowest
// operation, request or task. For other metrics, or a value that only workloads changed, it lists only the faults.
//
// # Assertions and the digest
//
// An assertion reads the hosts directly, so adding one does not change the run's digest. The exceptions make requests: one
// that subscribes, and one that must sign a user in, on a named host of a sealed space or for a view on a host that runs a
// compiled build of v0.2 or later.
//
// # Open work at the end of a run
//
// Nodes also begin work of their own, so some may be open at the end of any run. Work that began in the quiescent period is
// therefore assumed to end like the slowest that finished, unless it has been open for more than twice that long.
//
// # Warnings
//
// A run also warns if a host of a named group could not be read, or if no run_task selected a cheater as a worker. With a
// workload, the latter makes the run invalid instead.
//
// # Past the end of a run
//
// These are the verdicts on an assertion that reaches past the end:
//
//   - The period of "always", "never" or a percentile never passes. It fails if the part that ran violates it.
//   - The period of a count, such as "bytes sent", passes if it has reached its lower bound, and fails if it has exceeded
//     its upper bound.
//   - A deadline of "eventually" or "sometimes" passes if it has held, and fails if it has not held by the end, unless
//     "eventually" still waits for a step's write.
//   - A percentile with open work passes if it holds however long that work takes, and fails if it cannot hold. Work that
//     is still open takes at least as long as it has been open, and may take any time longer.
//   - A count, share or mean of finished work, such as "tasks settled", passes if it holds however the open work ends, and
//     fails if the value at the end violates it. Counts of events, such as "tasks taken", are those of the run.
//
// In all other cases the assertion is vacuous.
//
// # The subject of a metric
//
// A metric that counts the subject itself, such as "records migrated", fails a lower bound at 0, and passes no bound there.
// The counts of participants, boots, crashes, requests and traffic, the effects of a fault, and the metrics of your own
// checkers are results even at 0.
package script
