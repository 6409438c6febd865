about: Only a neighbour who is to be left alone is pulled from.
file: node/gossip/reconcile_schedule.go
find: "s.now >= p.backoffUntil"
replace: "s.now < p.backoffUntil"
scenario: offline
set: {kernel: "3"}
nodes: 20
caught_by: delivery
silent: [policy]
