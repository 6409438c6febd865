# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: gpu/device/cpu_matmul.go
find: |-
  corner, panel := out[i*p.n+j:]
replace: |-
  corner, panel := out[i/p.n+j:]
about: "Rows of a product are written to the wrong place."
scenario: lending
caught_by: compute
silent: [convergence, policy]
