about: A document leaves the trash although work has just reached it.
file: node/internal/apps/trash/trash.go
find: "\t\treturn later\n"
replace: "\t\treturn cmp.Or(end, later)\n"
scenario: checkers/mutants/scenarios/late-work.yaml
seeds: 1
caught_by: kept
silent: [policy, delivery]
