about: A deleted file goes by its holder's clock, although the trash still offers it.
file: node/internal/content/retention.go
find: "if left <= 0 && it.inTrash {"
replace: "if left <= 0 && it.inTrash && !it.final {"
scenario: checkers/mutants/scenarios/idle-trash.yaml
seeds: 1
caught_by: convergence
property: convergence/file-retained
says: can still be restored
silent: [policy, delivery]
