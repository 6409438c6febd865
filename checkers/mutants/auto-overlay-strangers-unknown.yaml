# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/overlay/overlay.go
find: |-
  if l == nil {
replace: |-
  if l != nil {
about: An inbound connection is treated as one that is already known.
scenario: calm-day
nodes: 12
set: {kernel: 2}
caught_by: panic
silent: [policy, compute]
