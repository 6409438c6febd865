about: Any number of write rounds run in a space.
file: node/replica/quorum_write.go
find: |-
  s.writes+1)
replace: |-
  s.writes/64+1)
scenario: checkers/mutants/scenarios/quorum-backlog.yaml
nodes: 5
caught_by: bounds
property: bounds/queue-lengths
silent: [policy]
