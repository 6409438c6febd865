about: An operation is taken to be outside the priority subgraph on one beacon's word.
file: node/replica/remote_copy.go
find: |-
  w != from && w.sent
replace: |-
  w.sent
scenario: bare-lies
nodes: 30
caught_by: availability
silent: [policy, convergence]
