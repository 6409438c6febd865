about: Who clears a cell takes back one of the values that were put there at once, and the other shows.
file: node/crdt/map.go
find: |2-
  			dots = append(dots, op.DotOf(p.op.ID, p.index))
replace: |2-
  			dots = append(dots[:0], op.DotOf(p.op.ID, p.index))
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
seeds: 12
