about: A task goes to devices of any profile, whichever it names.
file: node/internal/tasks/directory.go
find: 'suits := len(t.spec.Devices) == 0 ||'
replace: 'suits := true ||'
scenario: worker-limits
caught_by: compute
property: compute/task-eligible-worker
silent: [convergence, policy]
