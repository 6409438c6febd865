about: A value over the limit is signed for a map or a list, and its operation does nothing.
file: node/internal/api/graphapi/structures.go
find: "case len(m.Value) > maxValue(m.Code):"
replace: "case len(m.Value) > 2*maxValue(m.Code):"
scenario: clumsy
caught_by: convergence
silent: [policy, compute, delivery, durability]
