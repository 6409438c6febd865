about: A task fails with its first failed attempt, whatever its retries.
file: node/internal/tasks/strategy.go
find: 't.failures > *t.spec.Retries'
replace: 't.failures > 0'
scenario: bisection
caught_by: compute
property: compute/task-justified-failure
silent: [convergence, policy]
