about: A move retires one placement too few, so that the old beacons are needed for ever.
file: node/replica/placement.go
find: |-
  p.inForce[:len(p.inForce)-1] {
replace: |-
  p.inForce[:max(0, len(p.inForce)-2)] {
scenario: space-migration
nodes: 30
caught_by: availability
silent: [policy, linearizability]
