about: A supplier that ran out of credit does not resume when credit returns.
file: node/gossip/reconcile_serve.go
find: "p.server.packs > 0"
replace: "p.server.packs > packsPerResume"
scenario: long-history
set: {kernel: "3"}
nodes: 20
caught_by: reconciliation
silent: [policy]
