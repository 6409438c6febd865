about: Who looks at a map is shown another one.
file: node/internal/api/graphapi/views.go
find: "c.graph.Map(e, c.Prop)"
replace: "c.graph.Map(e, c.Key)"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
