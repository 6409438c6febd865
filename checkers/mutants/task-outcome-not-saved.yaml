about: A requester shows how a task ended without writing that to its disk.
file: node/internal/tasks/store.go
find: '!saved[t] && ts.tasks[t.id] == t'
replace: 'false'
scenario: task-crashes
caught_by: compute
property: compute/task-outcome-shown
silent: [convergence, policy]
