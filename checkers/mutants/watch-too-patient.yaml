about: A dead beacon is replaced only after five times the silence.
file: node/replica/watch.go
find: |-
  w.blind)+w.After {
replace: |-
  w.blind)+5*w.After {
scenario: beacon-replacement
nodes: 30
caught_by: durability
silent: [policy, convergence, linearizability]
