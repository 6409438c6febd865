about: A relation needs one end that is there, not both.
file: node/internal/api/graphapi/edits.go
find: if !c.graph.Live(from) || !c.graph.Live(to) {
replace: if !c.graph.Live(from) && !c.graph.Live(to) {
scenario: clumsy
nodes: 24
caught_by: convergence
silent: [policy, compute, delivery, durability]
