about: A task fails only after twice its deadline.
file: node/internal/tasks/task.go
find: 'd := milliseconds(t.spec.Deadline)'
replace: 'd := 2 * milliseconds(t.spec.Deadline)'
scenario: worker-limits
caught_by: compute
property: compute/task-ends
silent: [convergence, policy]
