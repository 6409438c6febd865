about: A beacon that lost its disk takes itself for a new one.
file: node/replica/beacon.go
find: |-
  case first:
replace: |-
  case first || len(disk) == 0:
scenario: beacon-amnesia
nodes: 30
caught_by: linearizability
silent: [policy, convergence]
