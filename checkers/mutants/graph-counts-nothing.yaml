about: Only registers need the name of a property, so that people count what has none.
file: node/internal/api/graphapi/edits.go
find: if m.Code != op.Delete && m.Prop == "" {
replace: if m.Code == op.Register && m.Prop == "" {
scenario: clumsy
nodes: 24
caught_by: convergence
silent: [policy, compute, delivery, durability]
