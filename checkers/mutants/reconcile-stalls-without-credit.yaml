about: A supplier that ran out of credit does not resume when credit returns.
file: node/gossip/reconcile_supply.go
find: "p.server.pullSession != nil && p.server.isSending"
replace: "p.server.pullSession != nil && p.server.unanswered < 0"
scenario: long-history
set: {kernel: "3"}
nodes: 20
caught_by: reconciliation
silent: [policy]
