about: A voter that has lost its disk never votes again.
file: node/internal/voting/voter.go
find: return v.forgotten && !v.known.Conflict
replace: return false
scenario: beacon-amnesia
nodes: 20
caught_by: finality
property: finality/voter-returns
silent: [policy, convergence, durability]
