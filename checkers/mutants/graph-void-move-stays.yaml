about: A move that turns void still holds.
file: node/graph/graph.go
find: "case op.Move:\n\t\t\tx.ends.Void(w)"
replace: "case op.Move:\n\t\t\tx.ends.Apply(crdt.Write{Op: o, Index: m.Index, Void: true})"
scenario: revoked
seeds: 6
caught_by: convergence
silent: [policy, compute, delivery, durability]
