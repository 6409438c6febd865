about: Deleted content stays on a disk that has room.
file: node/internal/content/release.go
find: "\t} else {\n\t\ts.wakeIn(left)\n\t}"
replace: "\t}"
scenario: checkers/mutants/scenarios/private-file.yaml
seeds: 1
caught_by: convergence
property: convergence/file-released
silent: [policy, agreement, delivery, durability]
