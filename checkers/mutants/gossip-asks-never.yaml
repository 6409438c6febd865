about: Operations that a neighbour advertises are not requested.
file: node/gossip/gossip.go
find: |-
  case len(unknown) > 0:
replace: |-
  case len(unknown) > 512:
scenario: calm-day
nodes: 30
set: {kernel: 2, fanout: "1", gossip: "10s"}
caught_by: delivery
silent: [policy, compute]
