about: The tolerance comparator demands equal numbers, so a worker that rounds differently is convicted.
file: node/internal/tasks/compare.go
find: if !near(floatAt(a, i), floatAt(b, i), tolerance) {
replace: if !near(floatAt(a, i), floatAt(b, i), 0) {
scenario: embeddings
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
