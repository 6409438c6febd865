about: A keeper commits only what it fetched first.
file: node/replica/priority_subgraph.go
find: |-
  len(put) > 0 && k.writing == nil {
replace: |-
  len(put) > 0 && k.writing == nil && k.saved[0] == 1 {
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
