about: New elements are merged into the sorted ones from the wrong side.
file: node/graph/state.go
find: |-
  bytes.Compare(x.id[:], old.id(done+i))
replace: |-
  bytes.Compare(old.id(done+i), x.id[:])
scenario: calm-day
nodes: 20
caught_by: convergence
silent: [policy, compute, delivery, durability]
