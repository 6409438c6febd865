about: A requester orders its tasks without regard to critical paths.
file: node/internal/tasks/priority.go
find: "cmp.Compare(b.priority, a.priority)"
replace: "cmp.Compare(b.spec.Priority, a.spec.Priority)"
scenario: critical-path-first
caught_by: compute
property: compute/task-critical-first
silent: [convergence, policy]
