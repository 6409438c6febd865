about: A probed neighbour is dropped although it answered.
file: node/overlay/connection_pool.go
find: "l.lastHeard, l.probedAt = o.now, 0"
replace: "l.lastHeard = o.now"
scenario: hyparview-paper
nodes: 60
caught_by: overlay
silent: [policy, compute]
