about: A cursor whose character was deleted jumps over the next one.
file: node/crdt/text_cursor.go
find: |-
  return t.positionOf(c.anchor(), true)
replace: |-
  n, here := t.positionOf(c.anchor(), false); return n + 1, here
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
