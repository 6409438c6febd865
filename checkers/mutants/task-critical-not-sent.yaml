about: Workers are not told that a task is critical.
file: node/internal/tasks/attempt.go
find: "Priority: t.priority"
replace: "Priority: uint8(t.spec.Priority)"
scenario: critical-path-first
caught_by: compute
property: compute/task-critical-first
silent: [convergence, policy]
