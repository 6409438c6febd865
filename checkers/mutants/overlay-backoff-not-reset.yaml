about: The wait before the next dial only ever grows; no greeting makes it short again.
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
