about: A time is not raised to those of the parents, so with a slow clock a reply is shown before its question.
file: node/internal/stamps/stamps.go
find: own = max(own, t.times[parent])
replace: own = max(own, min(t.times[parent], 0))
scenario: scenarios/testdata/later-wins/slow-clock.yaml
seeds: 1
caught_by: convergence
property: convergence/later-wins
says: had seen
silent: [policy, delivery, durability]
