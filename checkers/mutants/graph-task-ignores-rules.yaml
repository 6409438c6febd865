about: A worker gives effect, in a past version, to operations that break domain rules.
file: node/internal/graphtask/past.go
find: " || p.enforcer.Forbidden(e.Index)"
replace: ""
scenario: graph-tasks
nodes: 16
caught_by: compute
property: compute/task-graph-answer
silent: [policy, convergence, delivery, durability]
