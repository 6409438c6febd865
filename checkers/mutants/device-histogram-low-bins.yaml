about: Numbers are counted modulo one bin less.
file: gpu/device/cpu_histogram.go
find: |-
  countRemainders(x[low:high], bins) })
replace: |-
  append(countRemainders(x[low:high], max(bins-1, 1)), 0, 0) })
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
