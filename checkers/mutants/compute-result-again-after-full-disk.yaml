about: A worker reruns a task whose result is on its disk but still waiting for its parents.
file: node/compute/compute.go
find: |2-
  		c.answered[r.Task] = true
replace: |2-
  		c.answered[r.Task] = false
scenario: dismissed
seeds: 20
set: {kernel: 2}
caught_by: compute
silent: [policy, convergence, delivery]
