about: A dead beacon is replaced only after five times the timeout.
file: node/replica/failure_detector.go
find: |-
  w.noMajorityAt)+w.After {
replace: |-
  w.noMajorityAt)+5*w.After {
scenario: beacon-replacement
nodes: 30
caught_by: durability
silent: [policy, convergence, linearizability]
