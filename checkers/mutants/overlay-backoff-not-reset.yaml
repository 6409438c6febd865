about: The redial backoff only grows, because a handshake does not reset it.
file: node/overlay/overlay.go
find: |-
  o.backoff = backoffMin
  	l.duplicate
replace: |-
  l.duplicate
scenario: crash-storm
nodes: 40
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute, convergence]
