about: Workers are selected by different lottery tickets than the protocol specifies.
file: node/compute/lottery.go
find: |-
  copy(u[:], "lgos-lottery-1")
replace: |-
  copy(u[:], "lgos-lottery-2")
scenario: lying-workers
nodes: 30
caught_by: compute
silent: [policy, convergence, delivery, durability]
