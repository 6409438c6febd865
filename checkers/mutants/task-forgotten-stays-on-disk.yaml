about: A requester that forgets its oldest finished task deletes only its status, so the task runs again after a restart.
file: node/internal/tasks/store.go
find: append(ts.deletes, old.key(), old.key()+statusSuffix)
replace: append(ts.deletes, old.key()+statusSuffix)
scenario: forgotten-tasks
caught_by: compute
property: compute/task-outcome-shown
silent: [convergence, policy]
