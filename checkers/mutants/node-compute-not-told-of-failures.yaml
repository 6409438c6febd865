about: The compute layer does not hear that the disk refused what it signed.
file: node/authoring.go
find: |2-
  			n.compute.Failed(request)
  			continue
replace: |2-
  			continue // nobody waits for an answer
scenario: full-disk
seeds: 40
set: {kernel: 2}
caught_by: compute
silent: [policy, convergence]
