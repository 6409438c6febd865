about: Where the connection that is used ends, the spare one to the same peer is not used in its place.
file: node/overlay/overlay.go
find: |-
  if gone.Version != 0 && !gone.duplicate {
replace: |-
  if gone.Version != 0 && gone.duplicate {
scenario: power-loss
nodes: 40
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute, convergence]
