about: A requester sends one more cell as often as it is asked.
file: node/gossip/reconcile_pull.go
find: "x.cells*5/4"
replace: "x.cells"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
