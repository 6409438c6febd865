about: The state of a sealed space is interned like any other, in a table that all nodes of the process share.
file: node/graph/state.go
find: |-
  if !g.secret {
replace: |-
  if !g.secret || g.visible > 0 {
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery, durability]
