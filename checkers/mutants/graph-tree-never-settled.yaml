about: Who puts one folder into another that she has just put somewhere is told that it is not in the tree, until somebody looks at it.
file: node/crdt/tree.go
find: |2-
  	t.redo()
  	a, here := t.find(e)
replace: |2-
  	a, here := t.find(e)
scenario: drafting
caught_by: convergence
silent: [policy, compute]
