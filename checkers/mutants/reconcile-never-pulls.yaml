about: Only a neighbour who is to be left alone is pulled from.
file: node/gossip/claim.go
find: "s.now >= p.rest"
replace: "s.now < p.rest"
scenario: offline
set: {kernel: "3"}
nodes: 20
caught_by: delivery
silent: [policy]
