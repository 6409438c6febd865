about: A ruling on another input of the same kernel convicts a worker.
file: node/internal/tasks/evidence.go
find: "case c.Job != r.Job:"
replace: "case c.Job.Name != r.Job.Name:"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
