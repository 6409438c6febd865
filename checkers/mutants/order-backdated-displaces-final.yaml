about: Rules in which the oldest wins ignore checkpoints, so a write with a low clock suspends a final dependency.
file: node/internal/apps/kit/heights.go
find: "anyOpen = anyOpen || height == Uncovered\n\t\treturn height"
replace: "anyOpen = anyOpen || height == Uncovered\n\t\treturn 0"
scenario: scenarios/testdata/later-wins/final-stays-first.yaml
seeds: 1
caught_by: convergence
silent: [policy, delivery, durability]
