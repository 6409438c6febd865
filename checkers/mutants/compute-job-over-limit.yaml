about: A host runs one more concurrent job than its configuration or its user allows.
file: node/compute/worker.go
find: len(c.jobs) >= room
replace: len(c.jobs) > room
scenario: lending
nodes: 24
caught_by: compute
silent: [policy, convergence, delivery, durability]
