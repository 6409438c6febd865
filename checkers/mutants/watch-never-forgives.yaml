about: A beacon that was away for a few seconds is replaced a silence later, though it has long been back.
file: node/replica/watch.go
find: |-
  w.heard[peer] = now
replace: |-
  if w.heard[peer] == 0 || now < w.heard[peer]+lately {
  	w.heard[peer] = now
  }
scenario: two-beacons-die
nodes: 30
caught_by: durability
silent: [policy, convergence]
