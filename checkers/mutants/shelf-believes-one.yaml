about: One holder's claim that nothing is new makes a copy fresh.
file: node/replica/remote_copy.go
find: |-
  min(2, len(c.holders))
replace: |-
  min(1, len(c.holders))
scenario: nothing-new
nodes: 30
caught_by: availability
silent: [policy, convergence]
