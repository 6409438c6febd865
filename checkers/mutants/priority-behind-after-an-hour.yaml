about: A keeper that has lost contact with the full beacons reports its copy as up to date for an hour.
file: node/replica/priority_subgraph.go
find: |-
  c.freshAsOf+singleHolderTimeout
replace: |-
  c.freshAsOf+time.Hour
scenario: keepers-cut-off
nodes: 30
caught_by: availability
silent: [policy, convergence]
