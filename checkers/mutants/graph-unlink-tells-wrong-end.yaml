about: When a relation is deleted or voided its source is not reported as changed, so a subscribed chat keeps showing a message in a channel or thread that it has left.
file: node/graph/index.go
find: "g.unlinked[to-1]++\n\tg.notify(from - 1)"
replace: "g.unlinked[to-1]++\n\tg.notify(e)"
scenario: refiled
caught_by: convergence
silent: [policy, compute, delivery, durability]
