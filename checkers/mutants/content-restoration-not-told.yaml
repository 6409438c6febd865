about: Keepers that cannot read a restoration are not told of it, and go on withholding the content.
file: node/internal/content/release.go
find: "if (deleted || cause != nil) &&"
replace: "if deleted &&"
scenario: checkers/mutants/scenarios/files-in-the-trash.yaml
seeds: 1
caught_by: convergence
property: convergence/file-kept
silent: [policy, agreement, delivery, durability]
