about: A requester tries the worker with the oldest terms before it draws one at random.
file: node/internal/tasks/directory.go
find: 'owners[ts.rand().IntN(len(owners))]'
replace: 'owners[0]'
scenario: checkers/mutants/scenarios/task-collusion.yaml
caught_by: compute
property: compute/task-fair-lottery
silent: [convergence, policy]
