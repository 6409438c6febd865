about: A supplier asks for as many cells as a Byzantine requester's count implies.
file: node/gossip/reconcile_serve.go
find: "int64(min(wire.MaxCells, x.theirs))"
replace: "2*int64(x.theirs)"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
