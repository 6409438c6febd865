about: The outbox of a link without credit grows without bound.
file: node/gossip/outbox.go
find: "p.bytes > maxQueued;"
replace: "p.bytes > maxQueued<<10;"
scenario: slow-uplinks
nodes: 40
caught_by: bounds
silent: [policy, compute]
