about: A job that is cancelled while it runs keeps its slot for ever.
file: node/internal/tasks/execution.go
find: "if a == nil {"
replace: "if a == nil || !slices.Contains(ts.queue, a) {"
scenario: cancelled-tasks
caught_by: compute
property: compute/task-worker-serves
silent: [policy, agreement, durability]
