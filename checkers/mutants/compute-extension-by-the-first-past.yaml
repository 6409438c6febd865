about: A worker added by an extension looks for its offer in the task's past instead of the extension's.
file: node/compute/worker.go
find: |-
  c.effectiveInPast(p, by.Index)
replace: |-
  c.effectiveInPast(p, asked.Index)
scenario: devices
caught_by: compute
silent: [policy, convergence, delivery, durability]
