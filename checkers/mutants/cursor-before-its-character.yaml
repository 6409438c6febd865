about: A cursor is found one character too early.
file: node/crdt/text_cursor.go
find: |-
  return t.positionOf(c.anchor(), true)
replace: |-
  return t.positionOf(c.anchor(), false)
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
