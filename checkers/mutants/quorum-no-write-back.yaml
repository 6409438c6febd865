about: A read returns the union of what a quorum has, and writes nothing back.
file: node/replica/quorum_round.go
find: |-
  len(v.named) == len(r.set)
replace: |-
  (len(v.named) == len(r.set) || r.topic == wire.TopicElement)
scenario: beacon-loss
caught_by: linearizability
silent: [policy, convergence, durability, availability]
