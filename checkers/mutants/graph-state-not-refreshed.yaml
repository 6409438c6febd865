about: The cached state of an element outlives the operation that turned void.
file: node/graph/graph.go
find: |-
  g.touch(e)
  		w := crdt.Write{Op: o, Index: m.Index}
replace: |-
  g.notify(e)
  		w := crdt.Write{Op: o, Index: m.Index}
scenario: revoked
caught_by: convergence
silent: [policy, compute, delivery, durability]
