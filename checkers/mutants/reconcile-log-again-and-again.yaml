about: What was sent in a spell is sent again to who asks again.
file: node/gossip/supply.go
find: "s.log.Op(i)), i+1"
replace: "s.log.Op(i)), 1"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
