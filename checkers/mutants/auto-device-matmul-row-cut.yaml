# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: gpu/device/cpu_matmul.go
find: |-
  strip := p.a[i*p.k : (i+height)*p.k]
replace: |-
  strip := p.a[i*p.k : (i+height)/p.k]
about: A strip of rows ends too early.
scenario: lending
caught_by: panic
silent: [policy, compute]
