about: A beacon that was away for a few seconds is replaced one timeout later, although it has long been back.
file: node/replica/failure_detector.go
find: |-
  w.lastHeard[peer] = now
replace: |-
  if w.lastHeard[peer] == 0 || now < w.lastHeard[peer]+aliveWindow {
  	w.lastHeard[peer] = now
  }
scenario: two-beacons-die
nodes: 30
caught_by: durability
silent: [policy, convergence]
