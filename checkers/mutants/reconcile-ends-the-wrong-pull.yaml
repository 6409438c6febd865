about: A supplier ends a pull under its own count of pulls, not the asker's.
file: node/gossip/supply.go
find: "Session: p.supplier.Session,"
replace: "Session: wire.Session{Space: s.log.ID, Number: p.pulls},"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
