about: Whatever a link has no credit for waits in its outbox, however much that is.
file: node/gossip/outbox.go
find: "256 << 10"
replace: "256 << 20"
scenario: slow-uplinks
nodes: 40
caught_by: bounds
silent: [policy, compute]
