about: A task fails only after twice its deadline.
file: node/internal/tasks/task.go
find: 'state, ts.now.Mono+d,'
replace: 'state, ts.now.Mono+2*d,'
scenario: worker-limits
caught_by: compute
property: compute/task-ends
silent: [convergence, policy]
