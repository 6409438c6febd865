about: One more worker than requested runs a task, and its result is never counted.
file: node/compute/offers.go
find: if better++; better >= k {
replace: if better++; better > k {
scenario: lying-workers
nodes: 30
caught_by: compute
silent: [policy, convergence, delivery, durability]
