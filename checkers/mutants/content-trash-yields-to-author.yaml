about: A file in the trash makes way for a new one of its author.
file: node/internal/content/retention.go
find: "it.final && !it.inTrash"
replace: "it.final"
scenario: scenarios/testdata/trash/file-counts-against-the-allowance.yaml
seeds: 1
caught_by: convergence
property: convergence/file-retained
says: can still be restored
silent: [policy, delivery]
