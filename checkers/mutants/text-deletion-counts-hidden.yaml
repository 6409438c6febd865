about: Drafting the deletion of a piece, characters of void operations and of later versions count as if they were shown.
file: node/crdt/text_edit.go
find: |2-
  		if t.runs[r].hidden() != 0 {
  			r = t.next(r)
replace: |2-
  		if t.runs[r].deletions != 0 {
  			r = t.next(r)
scenario: co-authors
nodes: 24
seeds: 12
caught_by: convergence
silent: [policy, compute, delivery]
