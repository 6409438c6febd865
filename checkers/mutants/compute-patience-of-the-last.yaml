about: A requester with several tasks times out on all of them only when the last one times out.
file: node/compute/compute.go
find: (next == 0 || t.deadline < next)
replace: (next == 0 || t.deadline > next)
scenario: second-round
caught_by: compute
silent: [policy, convergence]
