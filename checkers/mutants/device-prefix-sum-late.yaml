about: A prefix sum leaves out its own element.
file: gpu/device/cpu_prefixsum.go
find: |-
  c.ops.Scan(out[low:high], x[low:high], start[p])
replace: |-
  c.ops.Scan(out[low+1:high], x[low:high-1], start[p])
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
