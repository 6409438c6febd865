about: Voters wait for a proposer that has crashed.
file: node/internal/voting/voter.go
find: b.enter(b.own.Round + 1)
replace: b.enter(b.own.Round)
scenario: forgotten-votes
nodes: 12
seeds: 12
caught_by: finality
property: finality/progress
silent: [policy, convergence, durability]
