about: Two top-k lists disagree if they break a near tie for the last place differently.
file: node/internal/tasks/compare.go
find: "other = last"
replace: "other = last - 1"
scenario: false-evidence
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
