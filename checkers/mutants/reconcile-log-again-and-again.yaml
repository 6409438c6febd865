about: What was sent in a spell is sent again to who asks again.
file: node/gossip/supply.go
find: "p.drawn += len(ops)"
replace: "p.drawn += len(ops) / 8"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
