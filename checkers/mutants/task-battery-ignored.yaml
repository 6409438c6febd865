about: A worker computes on a battery that is below its user's limit.
file: node/internal/tasks/terms.go
find: 'ts.charge >= t.Battery'
replace: 'true'
scenario: worker-limits
caught_by: compute
property: compute/task-user-limits
silent: [convergence, policy]
