about: A lesson that one learner has studied counts as studied for all.
file: node/internal/apps/learn/progress.go
find: 'len(work[i].studied.of[learner]) > 0'
replace: 'len(work[i].studied.all) > 0'
scenario: learn-day
nodes: 16
caught_by: convergence
property: convergence/learn-own-progress
silent: [policy, agreement, delivery, durability]
