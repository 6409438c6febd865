about: "One peer may hold a third connection."
file: node/overlay/connection_pool.go
find: "n == maxConnsPerPeer"
replace: "n > maxConnsPerPeer"
scenario: siege
nodes: 60
opens_to: squatter
caught_by: bounds
silent: [policy, compute]
