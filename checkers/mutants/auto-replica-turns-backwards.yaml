# INCREMENT_DECREMENT, drawn by chance: see auto/drawn.yaml.
file: node/replica/replica.go
find: |-
  r.turn++
replace: |-
  r.turn--
about: The round-robin index of the next neighbour becomes negative.
scenario: calm-day
nodes: 20
caught_by: panic
silent: [policy, compute]
