about: A node remembers every operation that it has refused.
file: node/journal/refusals.go
find: |-
  len(r.ring)+1)
replace: |-
  len(r.ring)/2+1)
scenario: heavy-hoarders
nodes: 20
seeds: 8
opens_to: hoarder
caught_by: bounds
property: bounds/queue-lengths
silent: [policy, delivery, durability]
