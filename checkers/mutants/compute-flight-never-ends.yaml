about: After the disk refuses an operation about a task, the operation counts as in flight forever.
file: node/compute/compute.go
find: |2-
  		t.commitRequest = 0 // retried at the next timeout
replace: |2-
  		t.dirty = true // retried at the next timeout
scenario: full-disk
seeds: 40
set: {kernel: 2}
caught_by: compute
silent: [policy, convergence]
