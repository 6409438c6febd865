about: A restarted worker does not restore its user's terms, so public tasks run without limits.
file: node/internal/tasks/terms.go
find: 'if !s.ownChanged && '
replace: 'if false && '
scenario: checkers/mutants/scenarios/public-task-limits.yaml
caught_by: compute
property: compute/task-user-limits
silent: [convergence, policy]
