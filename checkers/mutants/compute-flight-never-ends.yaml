about: The disk refused what was signed about a task, and it counts as on its way for ever.
file: node/compute/compute.go
find: |2-
  		t.flight = 0 // patience brings it up again
replace: |2-
  		t.dirty = true // patience brings it up again
scenario: full-disk
seeds: 40
set: {kernel: 2}
caught_by: compute
silent: [policy, convergence]
