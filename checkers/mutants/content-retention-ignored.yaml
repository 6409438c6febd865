about: Deleted content goes after five minutes, although the space has checkpoints and a longer retention.
file: node/internal/content/retention.go
find: "if !hasCheckpoints(it.log) {"
replace: "if !hasCheckpoints(it.log) || it.released {"
scenario: checkers/mutants/scenarios/files-in-the-trash.yaml
seeds: 1
caught_by: convergence
property: convergence/file-retained
silent: [policy, agreement, delivery, durability]
