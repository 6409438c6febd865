about: A voter sends its votes before its disk has them.
file: node/internal/voting/voter.go
find: s.Votes = v.stored.Votes
replace: s.Votes = v.ballot.own
scenario: checkpoints
nodes: 12
caught_by: finality
property: finality/stored-votes
silent: [policy, convergence, durability]
