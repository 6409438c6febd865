# Beside kernel 3 it ends in a panic before any judge speaks: an older kernel takes a wish for one of protocol 3, and has no
# reconciler.
about: Two kernels agree on the newer protocol, which the older cannot decode.
file: node/kernel/kernel.go
find: |-
  p := min(v.Max, h.Max)
replace: |-
  p := max(v.Max, h.Max)
scenario: mixed-kernels
nodes: 30
set: {kernel: 2}
caught_by: delivery
silent: [compute, policy]
