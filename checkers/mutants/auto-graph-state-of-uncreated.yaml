# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/graph/state.go
find: e := x.element; g.made(e) != nil {
replace: e := x.element; g.made(e) == nil {
about: "The state holds the elements that nobody created, and no others."
scenario: calm-day
nodes: 12
caught_by: convergence
silent: [policy, compute]
