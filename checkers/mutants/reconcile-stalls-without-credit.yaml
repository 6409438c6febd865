about: A supplier that ran out of credit does not resume when credit returns.
file: node/gossip/reconcile_supply.go
find: "p.server.pullSession != nil && p.server.isSending"
replace: "p.server.pullSession != nil && p.server.unanswered < 0"
scenario: worn-disk
nodes: 60
seeds: 5
caught_by: reconciliation
silent: [policy]
