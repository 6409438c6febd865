about: The graph of a sealed space is cached on the disk like any other.
file: node/caches.go
find: |-
  && !sealed(l)
replace: |-
  && (!sealed(l) || n.keys.identity != nil)
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [policy, delivery, durability]
