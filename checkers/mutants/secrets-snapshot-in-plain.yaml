about: The graph of a sealed space is cached on the disk like any other.
file: node/snapshots.go
find: |-
  && !module.Sealed(l)
replace: |-
  && (!module.Sealed(l) || n.keys.identity != nil)
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [policy, delivery, durability]
