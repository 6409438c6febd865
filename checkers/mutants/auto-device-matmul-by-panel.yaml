# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: gpu/device/cpu_matmul.go
find: |-
  corner, panel := out[i*p.n+j:]
replace: |-
  corner, panel := out[i*p.n/j:]
about: "Columns of a product are found by dividing by 0."
scenario: lending
caught_by: panic
silent: [policy, compute]
