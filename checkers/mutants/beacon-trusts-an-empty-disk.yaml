about: A beacon that lost its disk behaves as if it had never served before.
file: node/replica/beacon.go
find: |-
  case first:
replace: |-
  case first || len(disk) == 0:
scenario: beacon-amnesia
nodes: 30
caught_by: linearizability
silent: [policy, convergence]
