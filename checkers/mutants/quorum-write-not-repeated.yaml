about: The operations of a write round that timed out are never sent to the beacons again.
file: node/replica/quorum_write.go
find: |-
  slices.Concat(r.batch, s.unsent)
replace: |-
  slices.Concat(r.batch[:0], s.unsent)
scenario: all-beacons-down
nodes: 20
caught_by: durability
property: durability/eventual-durability
silent: [policy]
