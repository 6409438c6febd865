about: A worker answers a graph task from its current state instead of the pinned version.
file: node/internal/graphtask/past.go
find: "schema == w.cfg.Schema && slices.Equal(version, log.Heads())"
replace: "schema == w.cfg.Schema"
scenario: graph-tasks
nodes: 16
caught_by: compute
property: compute/task-graph-answer
silent: [policy, convergence, delivery, durability]
