about: The keepers of a file do not look after each other once its author has left.
file: node/internal/content/repair.go
find: " || s.isSilent(it.log, it.Origin)"
replace: ""
scenario: checkers/mutants/scenarios/keepers-without-author.yaml
seeds: 1
caught_by: convergence
property: convergence/file-copies
silent: [policy, agreement, delivery, durability]
