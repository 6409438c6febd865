about: A requester pins only one of its heads, so that the result omits operations that its client has seen.
file: node/internal/graphtask/graphtask.go
find: "slices.Clone(log.Heads())"
replace: "slices.Clone(log.Heads()[:1])"
scenario: graph-tasks
nodes: 16
caught_by: compute
property: compute/task-graph-version
silent: [policy, convergence, delivery, durability]
