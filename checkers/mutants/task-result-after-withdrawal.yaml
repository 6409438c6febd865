about: A worker returns the result of a job during which its user withdrew consent.
file: node/internal/tasks/execution.go
find: 'case a.peer != 0 && ts.cfg.Compute.Slots(a.space.log) == 0:'
replace: 'case false:'
scenario: checkers/mutants/scenarios/task-backlog.yaml
caught_by: compute
property: compute/task-consent
silent: [convergence, policy]
