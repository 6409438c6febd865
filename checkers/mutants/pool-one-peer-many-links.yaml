about: "One peer may hold a third connection."
file: node/overlay/pool.go
find: "n == perPeer"
replace: "n > perPeer"
scenario: siege
nodes: 60
opens_to: squatter
caught_by: bounds
silent: [policy, compute]
