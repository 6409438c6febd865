about: A relation of a deleted element can be moved, though none can be made.
file: node/internal/api/graphapi/edits.go
find: len(relations) == 0 || !c.graph.Live(to) || !c.graph.Live(from)
replace: len(relations) == 0 || !c.graph.Live(to)
scenario: refiled
seeds: 10
caught_by: convergence
silent: [policy, compute, delivery, durability]
