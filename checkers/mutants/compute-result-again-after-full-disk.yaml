about: "A lender computes a task anew whose result is on her disk, and waits for what it follows."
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
