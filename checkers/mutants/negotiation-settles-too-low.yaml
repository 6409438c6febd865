about: Two nodes of release 4 offer protocol 4 and then use protocol 3.
file: node/kernel/kernel.go
find: |-
  p := min(v.Max, h.Max)
replace: |-
  p := min(v.Max, h.Max, wire.V3)
scenario: mixed-kernels
nodes: 16
caught_by: bounds
property: bounds/highest-protocol
silent: [policy, convergence]
