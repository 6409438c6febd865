about: A member does not find in the trash what it has deleted.
file: node/internal/apps/trash/trash.go
find: 'found && b.mayRestore(x) &&'
replace: 'found && b.Role >= op.Admin &&'
scenario: scenarios/examples/trash.yaml
seeds: 1
caught_by: convergence
property: convergence/deleted-in-trash
silent: [delivery, durability]
