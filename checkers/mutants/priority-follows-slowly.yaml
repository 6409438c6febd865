about: A keeper asks for new operations only once a minute.
file: node/replica/priority_subgraph.go
find: |-
  c.wanted, counts = now,
replace: |-
  c.wanted, counts = now.Truncate(time.Minute),
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
