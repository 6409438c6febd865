about: Who asks about an operation that waits for its causes gets no receipt for it until he asks again.
file: node/receipts.go
find: n.replica.Owe(l, log.ID, id)
replace: continue
scenario: slow-gossip
nodes: 60
caught_by: durability
silent: [policy, compute, delivery, convergence]
