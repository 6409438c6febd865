about: Of the operations that a neighbour asks for the first one is sent, and the neighbour asks again and again.
file: node/gossip/gossip.go
find: ok && !slices.Contains(found, e)
replace: ok && len(found) == 0
scenario: partition-heal
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
