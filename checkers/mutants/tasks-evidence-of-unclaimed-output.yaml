about: Evidence may show any output of the right length as the worker's.
file: node/internal/tasks/evidence.go
find: "ts.hashOf(e.Outputs[0]) == c.Output"
replace: "uint32(len(e.Outputs[0])) == c.Size"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
