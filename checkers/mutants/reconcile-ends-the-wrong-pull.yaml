about: A supplier ends a pull with its own pull number instead of the requester's.
file: node/gossip/reconcile_serve.go
find: "Session: p.server.Session, State: state"
replace: "Session: wire.Session{Space: s.log.ID, Number: p.pulls}, State: state"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
