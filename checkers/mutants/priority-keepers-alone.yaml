about: A query of a priority subgraph asks only its keepers, and no full beacon when they are behind.
file: node/replica/remote_cache.go
find: |-
  from.Priority, from.Keepers, from.Beacons
replace: |-
  from.Priority, from.Keepers, from.Beacons[:0]
scenario: keepers-cut-off
nodes: 30
caught_by: availability
silent: [policy, convergence]
