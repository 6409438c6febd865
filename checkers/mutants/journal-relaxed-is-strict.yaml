about: A receipt is given for what power loss may still take.
file: node/journal/disk.go
find: return e.persistence == savedPinned
replace: |-
  return e.persistence >= savedRelaxed
scenario: calm-day
nodes: 30
caught_by: durability
silent: [policy, compute, convergence]
