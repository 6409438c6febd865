about: The tail of a run that is split counts as a left child like its head, so that texts depend on the order of arrival.
file: node/crdt/order.go
find: c, x.n-head.n, c-1, x.flags&^onLeft
replace: c, x.n-head.n, c-1, x.flags
scenario: drafting
nodes: 60
seeds: 20
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute, durability]
