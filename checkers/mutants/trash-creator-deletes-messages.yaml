about: A member can delete its channel although others wrote there.
file: node/internal/apps/trash/others_work.go
find: 'if link.IsWork &&'
replace: 'if link.IsWork && link.Relation != "in_channel" &&'
scenario: scenarios/examples/trash.yaml
seeds: 1
caught_by: convergence
property: convergence/others-work-stays
silent: [delivery, durability]
