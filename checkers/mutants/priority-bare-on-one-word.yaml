about: An operation counts as outside the priority subgraph if a single beacon sends it bare.
file: node/replica/remote_copy.go
find: |-
  w != from && w.sent
replace: |-
  w.sent
scenario: bare-lies
nodes: 30
caught_by: availability
silent: [policy, convergence]
