about: A beacon that lost its disk stays silent for over a minute.
file: node/replica/beacon.go
find: |-
  roundTimeout + roundTimeout/8
replace: |-
  roundTimeout + roundTimeout*8
scenario: beacon-amnesia
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
