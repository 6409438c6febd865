about: A keeper is sent, and stores, all bodies.
file: node/replica/priority_subgraph.go
find: |-
  len(p) == 0 || o.IsRights()
replace: |-
  len(p) >= 0 || o.IsRights()
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
