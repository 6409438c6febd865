about: Whatever is put behind an item of a list goes to the front.
file: node/internal/api/graphapi/structures.go
find: |2-
  		left = (*op.Dot)(&e)
replace: |2-
  		_ = e
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
