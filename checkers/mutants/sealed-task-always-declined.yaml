about: A worker in a sealed space declines the graph jobs that it has the keys for.
file: node/internal/tasks/sealing.go
find: "outer.Worker != ts.user():"
replace: "outer.Worker != ts.user() || len(outer.Epochs) > 0:"
scenario: sealed-graph-tasks
caught_by: compute
property: compute/task-worker-serves
silent: [policy, agreement, durability]
