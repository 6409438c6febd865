about: When the primary connection to a peer closes, the duplicate does not take over.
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
