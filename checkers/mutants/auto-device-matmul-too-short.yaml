# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: gpu/device/cpu_matmul.go
find: |-
  out := make([]T, p.m*p.n)
replace: |-
  out := make([]T, p.m/p.n)
about: "The product of matrices has no room for its cells."
scenario: lending
caught_by: panic
silent: [policy, compute]
