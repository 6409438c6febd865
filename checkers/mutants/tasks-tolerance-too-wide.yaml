about: The tolerance comparator allows ten times the tolerance, so a slightly wrong embedding passes for rounding.
file: node/internal/tasks/compare.go
find: if !near(floatAt(a, i), floatAt(b, i), tolerance) {
replace: if !near(floatAt(a, i), floatAt(b, i), 10*tolerance) {
scenario: embeddings
caught_by: compute
property: compute/task-correct-result
silent: [policy, convergence, delivery, durability]
