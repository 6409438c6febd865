about: The outbox of a link without credit grows without bound.
file: node/gossip/outbox.go
find: "256 << 10"
replace: "256 << 20"
scenario: slow-uplinks
nodes: 40
caught_by: bounds
silent: [policy, compute]
