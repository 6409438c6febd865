about: A requester without a quorum assumes that every worker has already been asked.
file: node/compute/requester.go
find: left = left || !t.winners[d]
replace: left = left && !t.winners[d]
scenario: second-round
caught_by: compute
silent: [policy, convergence, delivery, durability]
