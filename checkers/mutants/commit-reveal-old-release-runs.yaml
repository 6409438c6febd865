about: A release without commit-reveal starts such a task.
file: node/compute/round.go
find: "op.ComputeBlindTask || !o.Knows(c.cfg.Schema))"
replace: "op.ComputeBlindTask)"
scenario: commit-reveal-crashes
caught_by: compute
property: compute/valid-task
silent: [policy]
