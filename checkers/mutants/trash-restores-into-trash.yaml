about: A lesson is restored into a deleted module, with which it is erased.
file: node/internal/apps/trash/parts.go
find: "; v.Deleted {"
replace: "; v.Deleted && v.Relation {"
scenario: scenarios/testdata/trash/restored-lesson-is-erased.yaml
seeds: 1
caught_by: convergence
silent: [policy, delivery]
