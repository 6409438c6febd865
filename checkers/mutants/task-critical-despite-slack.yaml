about: A task with slack counts as critical.
file: node/internal/apps/goals/critical.go
find: "latest[goal][i] == c.finish[i]"
replace: "latest[goal][i] >= c.finish[i]"
scenario: critical-path-first
caught_by: compute
property: compute/task-critical-first
silent: [convergence, policy]
