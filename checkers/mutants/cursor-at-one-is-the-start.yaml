about: A cursor behind the first character stays at the start.
file: node/crdt/text_cursor.go
find: |-
  position > 0 {
replace: |-
  position > 1 {
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
