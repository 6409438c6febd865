about: Things leave the trash after a quarter of the retention.
file: node/internal/apps/trash/trash.go
find: 'Retention().Milliseconds()'
replace: 'Retention().Milliseconds()/4'
scenario: checkers/mutants/scenarios/trash-retention.yaml
seeds: 1
caught_by: convergence
property: convergence/deleted-in-trash
silent: [delivery, durability]
