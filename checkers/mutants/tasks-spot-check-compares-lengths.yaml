about: A spot check passes if the answer has the right length.
file: node/internal/tasks/spot_check.go
find: "!ruling.task.agree(a.output, ruling.output)"
replace: "len(a.output) != len(ruling.output)"
scenario: spot-checks
caught_by: compute
property: compute/task-cheater-convicted
silent: [policy, convergence, delivery, durability]
