about: A worker that lacks part of the pinned version declines the job instead of waiting.
file: node/internal/graphtask/graphtask.go
find: "\t\treturn tasks.ErrNotYet"
replace: "\t\treturn errors.New(\"unknown version\")"
scenario: graph-tasks
nodes: 16
caught_by: compute
property: compute/task-graph-answer
silent: [policy, convergence, delivery, durability]
