# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: node/graph/state.go
find: c.starts[4*i:]
replace: c.starts[4/i:]
about: "Where an element starts in the state is found by a division."
scenario: calm-day
nodes: 12
caught_by: panic
silent: [policy, compute]
