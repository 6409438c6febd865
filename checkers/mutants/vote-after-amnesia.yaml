about: A voter that has lost its record votes at once, and so may vote twice.
file: node/internal/voting/voter.go
find: v.forgotten = !first && !found
replace: v.forgotten = false
scenario: restored-mid-round
nodes: 8
caught_by: finality
property: finality/one-chain
silent: [no-framing, overlay]
