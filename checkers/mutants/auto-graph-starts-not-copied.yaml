# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/graph/state.go
find: for i := from; i < to; i++ {
replace: for i := from; i >= to; i++ {
about: "Starts are copied where no elements are, beyond the last."
scenario: calm-day
nodes: 12
caught_by: panic
silent: [policy, compute]
