about: A member restores its message after an admin has deleted it.
file: node/internal/apps/trash/trash.go
find: 'case b.isModerated(x):'
replace: 'case b.isModerated(x) && !found:'
scenario: scenarios/testdata/trash/moderated-message.yaml
seeds: 1
caught_by: convergence
silent: [policy, delivery]
