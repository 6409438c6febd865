about: The first of the causes that are missing is never asked for; where it is the only one, the question is empty.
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
