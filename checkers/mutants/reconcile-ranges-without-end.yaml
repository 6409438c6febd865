about: A requester answers range queries without limit.
file: node/gossip/reconcile_pull.go
find: "x.ranges += int64"
replace: "x.ranges = int64"
scenario: boasters
nodes: 30
opens_to: boaster
caught_by: reconciliation
silent: [policy]
