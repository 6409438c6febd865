about: Only the first of the requested operations is sent, so the neighbour keeps asking.
file: node/gossip/gossip.go
find: ok && !slices.Contains(found, e)
replace: ok && len(found) == 0
scenario: partition-heal
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
