about: A keeper follows two of the full beacons, and no other when one of them is dead.
file: node/replica/priority_subgraph.go
find: |-
  s.rotateHolders(s.source(id).Beacons)
replace: |-
  s.rotateHolders(s.source(id).Beacons)[:2]
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence]
