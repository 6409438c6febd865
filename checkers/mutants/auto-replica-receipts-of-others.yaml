# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/replica/replica.go
find: |-
  if p == nil || p.space != f.Space {
replace: |-
  if p != nil || p.space != f.Space {
about: Receipts count for operations for which they were not requested.
scenario: calm-day
nodes: 20
caught_by: durability
silent: [convergence, policy]
