about: A beacon is replaced after a third of the silence.
file: node/replica/watch.go
find: |-
  w.blind)+w.After {
replace: |-
  w.blind)+w.After/3 {
scenario: false-suspicion
nodes: 30
caught_by: durability
silent: [policy, convergence, linearizability]
