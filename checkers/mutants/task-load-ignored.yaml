about: A requester draws a worker however many attempts it has open there.
file: node/internal/tasks/directory.go
find: 'w.load < maxLoad && '
replace: ''
scenario: checkers/mutants/scenarios/task-backlog.yaml
caught_by: compute
property: compute/task-worker-load
silent: [convergence, policy]
