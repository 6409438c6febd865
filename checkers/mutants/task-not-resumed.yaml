about: A restarted requester knows its open tasks, but does not take them up again.
file: node/internal/tasks/store.go
find: "\t\tts.note(step.TaskResumed, t.id)\n\t\tts.begin(t)\n"
replace: ''
scenario: task-crashes
caught_by: compute
property: compute/task-ends
silent: [convergence, policy]
