about: A keeper that lost the full beacons calls its copy up to date for an hour.
file: node/replica/priority.go
find: |-
  c.fresh+loneWait
replace: |-
  c.fresh+time.Hour
scenario: keepers-cut-off
nodes: 30
caught_by: availability
silent: [policy, convergence]
