about: A requester asks one worker more than the quorum needs.
file: node/internal/tasks/strategy.go
find: 'quorum-len(best)-(len(t.attempts)-len(results))'
replace: '1+quorum-len(best)-(len(t.attempts)-len(results))'
scenario: freeloaders
caught_by: compute
property: compute/task-execution-bound
silent: [convergence, policy]
