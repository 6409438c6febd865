about: A requester checks results only at a timeout.
file: node/compute/requester.go
find: |-
  t.results = append(t.results, e.Index)
  		t.dirty, c.dirty = true, true
replace: |-
  t.results = append(t.results, e.Index)
  		c.dirty = true
scenario: lying-workers
nodes: 30
caught_by: compute
silent: [policy, convergence, delivery, durability]
