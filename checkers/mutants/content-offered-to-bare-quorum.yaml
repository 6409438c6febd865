about: An author offers its content only to the first w beacons, so no file becomes durable while one of those is gone.
file: node/internal/content/replication.go
find: |-
  peers = lacking(s.beacons(it.log), it.Holders)
replace: |-
  for _, p := range s.Host.Placements(it.log) {
  peers = append(peers, lacking(slices.Clone(p.Beacons[:p.Acks]), it.Holders)...)
  }
scenario: lasting-faults
nodes: 12
caught_by: convergence
property: convergence/file-becomes-durable
silent: [policy, delivery, durability, availability]
