about: The last column of a product is multiplied with the wrong column.
file: gpu/device/cpu_matmul.go
find: |-
  copy(to, from[:width])
replace: |-
  copy(to, from[:width])
  				to[width-1] = from[0]
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
