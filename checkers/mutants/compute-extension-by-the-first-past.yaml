about: A worker that an extension asks looks for itself among the offers of the task.
file: node/compute/worker.go
find: |-
  c.effectiveInPast(p, by.Index)
replace: |-
  c.effectiveInPast(p, asked.Index)
scenario: devices
caught_by: compute
silent: [policy, convergence, delivery, durability]
