about: The quorum strategy takes a single result, so wrong ones pass at the Byzantine share of the workers.
file: node/internal/tasks/strategy.go
find: 'int(t.spec.Quorum))'
replace: '1)'
scenario: checkers/mutants/scenarios/task-collusion.yaml
caught_by: compute
property: compute/task-wrong-rate
silent: [convergence, policy]
