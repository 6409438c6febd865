about: The retention of deleted content starts again at each review.
file: node/internal/content/retention.go
find: "if it.Final == nil || it.Final.Cause != cause {"
replace: "if it.Final == nil || it.Final.Cause == cause {"
scenario: checkers/mutants/scenarios/retention-ends.yaml
seeds: 1
caught_by: convergence
property: convergence/file-released
silent: [policy, agreement, delivery, durability]
