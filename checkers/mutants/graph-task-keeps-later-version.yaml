about: A worker reuses the last version that it built for one that does not follow it.
file: node/internal/graphtask/past.go
find: " || !p.precedes(version)"
replace: ""
scenario: graph-tasks
nodes: 16
caught_by: compute
property: compute/task-graph-answer
silent: [policy, convergence, delivery, durability]
