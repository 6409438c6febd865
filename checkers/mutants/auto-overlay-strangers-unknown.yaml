# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/overlay/overlay.go
find: |-
  if l == nil {
replace: |-
  if l != nil {
about: "A connection that a stranger opened is taken for a known one."
scenario: calm-day
nodes: 12
set: {kernel: 2}
caught_by: panic
silent: [policy, compute]
