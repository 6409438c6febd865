about: A cursor whose character was deleted jumps over the next one.
file: node/crdt/text_cursor.go
find: |-
  return t.positionOf(&op.Anchor{Op: op.ID(c[:32]), Offset: binary.BigEndian.Uint32(c[32:])}, true)
replace: |-
  n, here := t.positionOf(&op.Anchor{Op: op.ID(c[:32]), Offset: binary.BigEndian.Uint32(c[32:])}, false); return n + 1, here
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
