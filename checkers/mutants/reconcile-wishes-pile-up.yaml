about: A missing parent is requested again at every repair.
file: node/gossip/reconcile_missing.go
find: ".since, l.Conn}"
replace: ".since, 0}"
scenario: late-joiner
nodes: 30
caught_by: reconciliation
silent: [policy]
