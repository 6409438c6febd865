about: A difference within the tolerance convicts a worker.
file: node/internal/tasks/evidence.go
find: "!agree(k.Compare, k.Tolerance, e.Outputs[0], e.Outputs[1])"
replace: "!agree(k.Compare, 0, e.Outputs[0], e.Outputs[1])"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
