about: Of the operations that follow one, only the first tells who has seen it.
file: node/journal/stability.go
find: |-
  seen[c] |= by
replace: |-
  seen[c] = by
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
