about: task_status shows the current state of a task, but no later one.
file: node/internal/tasks/task.go
find: "\t\tt.watch = watch\n\t\twatch(t.shown)"
replace: "\t\twatch(t.shown)"
scenario: task-crashes
caught_by: compute
property: compute/task-outcome-shown
silent: [convergence, policy]
