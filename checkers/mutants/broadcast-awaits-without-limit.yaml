about: A node waits for any number of operations that one neighbour has announced.
file: node/gossip/topic.go
find: |-
  p.awaited+1)
replace: |-
  p.awaited/64+1)
scenario: request-flood
nodes: 20
caught_by: bounds
property: bounds/queue-lengths
silent: [policy]
