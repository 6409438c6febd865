about: A member can delete its document although others have edited it.
file: node/internal/apps/trash/others_work.go
find: 'm.Code == op.Text &&'
replace: 'm.Code == op.TextMark &&'
scenario: scenarios/examples/trash.yaml
seeds: 1
caught_by: convergence
property: convergence/others-work-stays
silent: [delivery, durability]
