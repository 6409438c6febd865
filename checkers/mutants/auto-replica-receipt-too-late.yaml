# INVERT_LOGICAL, drawn by chance: see auto/drawn.yaml.
file: node/replica/replica.go
find: |-
  if p == nil || p.space != f.Space {
replace: |-
  if p == nil && p.space != f.Space {
about: A late receipt for an operation that is already durable is processed although its record is gone.
scenario: calm-day
nodes: 20
caught_by: panic
silent: [policy, compute]
