about: Additions to a set that were taken back still hold their value, so that nobody can give a reaction again that she took back.
file: node/crdt/set.go
find: "if a.removals == 0 && (value == nil || bytes.Equal(a.mutation().Value, value)) {"
replace: "if value == nil || bytes.Equal(a.mutation().Value, value) {"
scenario: clumsy
caught_by: convergence
silent: [policy, compute, delivery, durability]
seeds: 8
