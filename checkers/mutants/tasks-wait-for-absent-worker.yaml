about: A worker to which no link opens costs a whole lease and a retry.
file: node/internal/tasks/reach.go
find: "ts.now.Mono + timing.TaskReach"
replace: "ts.now.Mono + 100*timing.TaskReach"
scenario: absent-workers
caught_by: compute
property: compute/task-served
silent: [policy, agreement, durability]
