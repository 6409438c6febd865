about: The client that submitted a task is not shown the result that its host accepted.
file: node/compute/requester.go
find: if t.request != 0 {
replace: if t.request == 0 {
scenario: lying-workers
nodes: 30
caught_by: compute
silent: [policy, convergence, delivery, durability]
