about: A user's limit of one concurrent job is ignored in favour of the host's limit.
file: node/compute/worker.go
find: l != 0 && l < uint64(room)
replace: l != 0 && l > uint64(room)
scenario: lending
nodes: 24
caught_by: compute
silent: [policy, convergence, delivery, durability]
