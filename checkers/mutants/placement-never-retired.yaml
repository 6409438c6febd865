about: A reconfiguration retires one placement too few, so the old beacons are needed forever.
file: node/replica/placement.go
find: |-
  p.active[:len(p.active)-1] {
replace: |-
  p.active[:max(0, len(p.active)-2)] {
scenario: space-migration
nodes: 30
caught_by: availability
silent: [policy, linearizability]
