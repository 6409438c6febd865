about: A worker runs all of its queued private jobs at once.
file: node/internal/tasks/execution.go
find: 'ts.running >= ts.cfg.Compute.Slots(a.space.log) || '
replace: ''
scenario: checkers/mutants/scenarios/task-backlog.yaml
caught_by: compute
property: compute/job-limit
silent: [convergence, policy]
