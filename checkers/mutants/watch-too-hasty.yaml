about: A beacon is replaced after a third of the timeout.
file: node/replica/failure_detector.go
find: |-
  w.noMajorityAt)+w.After {
replace: |-
  w.noMajorityAt)+w.After/3 {
scenario: false-suspicion
nodes: 30
caught_by: durability
silent: [policy, convergence, linearizability]
