about: Each replacement restarts the timeouts of all beacons.
file: node/replica/failure_detector.go
find: |-
  cmp.Or(w.since[b], now)
replace: |-
  cmp.Or(now, w.since[b])
scenario: two-beacons-die
nodes: 30
caught_by: durability
silent: [policy, convergence]
