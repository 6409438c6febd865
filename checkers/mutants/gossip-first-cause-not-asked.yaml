about: The first missing parent is never requested. If it is the only one, the request is empty.
file: node/gossip/gossip.go
find: |-
  wire.IDsOf(ids[:min(len(ids), wire.MaxIDs)]...)
replace: |-
  wire.IDsOf(ids[1:min(len(ids), wire.MaxIDs)]...)
scenario: partition-heal
nodes: 20
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute, convergence]
