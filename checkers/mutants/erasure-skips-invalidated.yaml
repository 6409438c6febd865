about: Invalidated text stays for good.
file: node/internal/apps/trash/remains.go
find: "\t\treturn invalidated\n"
replace: "\t\treturn undecided\n"
scenario: scenarios/testdata/trash/invalidated-text-stays.yaml
seeds: 1
caught_by: gone
silent: [policy, delivery]
