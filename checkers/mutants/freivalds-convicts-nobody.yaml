about: A result that fails Freivalds' test is dropped, but its worker is not convicted.
file: node/internal/tasks/evidence.go
find: 'if !a.worker.owner.convicted {'
replace: 'if a.worker.owner.convicted {'
scenario: freivalds
caught_by: compute
property: compute/task-cheater-convicted
silent: [convergence, policy]
