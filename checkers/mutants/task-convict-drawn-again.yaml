about: A requester keeps drawing a worker that it has convicted.
file: node/internal/tasks/directory.go
find: '!w.owner.convicted && '
replace: ''
scenario: spot-checks
caught_by: compute
property: compute/task-convicted-not-drawn
silent: [convergence, policy]
