about: A requester asks no more workers when those of the first quorum disagree.
file: node/internal/tasks/strategy.go
find: 'quorum-len(best)-(len(t.attempts)-len(results))'
replace: 'quorum-len(t.attempts)'
scenario: checkers/mutants/scenarios/task-collusion.yaml
caught_by: compute
property: compute/task-justified-failure
silent: [convergence, policy]
