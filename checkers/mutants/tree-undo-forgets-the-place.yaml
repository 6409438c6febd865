about: What a move is taken back of is nowhere, and not where it was before.
file: node/crdt/tree.go
find: "t.lastMove[x.child] = moveNumber(x.prevMove)"
replace: "t.lastMove[x.child] = 0"
scenario: tree-wars
seeds: 12
caught_by: convergence
silent: [policy, delivery, durability]
