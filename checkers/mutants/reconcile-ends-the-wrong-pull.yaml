about: A supplier ends a pull under its own count of pulls, not the asker's.
file: node/gossip/reconcile_serve.go
find: "Session: p.server.Session,"
replace: "Session: wire.Session{Space: s.log.ID, Number: p.pulls},"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
