about: Cells are sent with the number of the previous pull.
file: node/gossip/reconcile_pull.go
find: "wire.Cells{Session: x.Session,"
replace: "wire.Cells{Session: wire.Session{Space: x.Space, Number: x.Number - 1},"
scenario: late-joiner
nodes: 30
caught_by: reconciliation
silent: [policy]
