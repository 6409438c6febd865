about: Who puts an item behind one that was moved finds it where that one stood at first.
file: node/crdt/list.go
find: |2-
  		e.Left = op.Anchor{Op: x.position.winner.op.ID, Offset: uint32(x.position.winner.index)}
replace: |2-
  		e.Left = op.Anchor{Op: id.Op(), Offset: uint32(id.Index())}
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
