about: Operations are sent again on request within the same rate-limit window.
file: node/gossip/reconcile_supply.go
find: "p.opsServed += len(ops)"
replace: "p.opsServed += len(ops) / 8"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
