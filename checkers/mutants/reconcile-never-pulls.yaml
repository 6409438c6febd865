about: Only neighbours that are in backoff are pulled from.
file: node/gossip/reconcile_schedule.go
find: "s.now >= p.backoffUntil"
replace: "s.now < p.backoffUntil"
scenario: offline
set: {kernel: "3"}
nodes: 20
caught_by: delivery
silent: [policy]
