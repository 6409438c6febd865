about: After a relay closed a circuit for a frame over its cap, the same frame is sent over the next.
file: node/gossip/supply.go
find: |-
  x.room = gentleBytes
replace: |-
  x.room = max(x.room, gentleBytes)
scenario: relay-rations
caught_by: convergence
silent: [policy, bounds]
