about: A worker computes outside its user's hours.
file: node/internal/tasks/terms.go
find: ' && t.allowsTime(ts.now.Wall)'
replace: ''
scenario: worker-limits
caught_by: compute
property: compute/task-user-limits
silent: [convergence, policy]
