about: What has left the trash can still be restored.
file: node/internal/apps/trash/trash.go
find: 'case b.hasExpired(x):'
replace: 'case false:'
scenario: checkers/mutants/scenarios/document-past-retention.yaml
seeds: 1
caught_by: convergence
property: convergence/trash-requests
silent: [delivery, durability]
