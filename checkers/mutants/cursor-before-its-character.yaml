about: A cursor is found one character too early.
file: node/crdt/text_cursor.go
find: |-
  Uint32(c[32:])}, true)
replace: |-
  Uint32(c[32:])}, false)
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
