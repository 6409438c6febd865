about: A prefix sum leaves out its own element.
file: gpu/device/cpu_prefixsum.go
find: |-
  c.ops.Scan(out, x)
replace: |-
  c.ops.Scan(out[1:], x[:len(x)-1])
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
