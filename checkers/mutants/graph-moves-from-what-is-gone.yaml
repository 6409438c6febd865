about: A relation of a deleted element can be moved, though none can be made.
file: node/graphrequest.go
find: len(relations) == 0 || !g.Live(to) || !g.Live(from)
replace: len(relations) == 0 || !g.Live(to)
scenario: refiled
seeds: 10
caught_by: convergence
silent: [policy, compute, delivery, durability]
