about: A row has no placeholder under a column that was added concurrently.
file: node/internal/apps/document/arrange.go
find: "} else if padded {"
replace: "} else if padded && false {"
scenario: checkers/mutants/scenarios/concurrent-edits.yaml
caught_by: intent
property: intent/rectangular-tables
silent: [policy, agreement, delivery, durability]
