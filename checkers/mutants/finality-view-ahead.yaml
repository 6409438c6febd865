about: view_finality shows the height that is being voted on.
file: node/internal/api/finalityapi/finalityapi.go
find: v.Height = latest.Height
replace: v.Height = latest.Height + 1
scenario: checkpoints
nodes: 12
caught_by: finality
property: finality/truthful-view
silent: [policy, convergence, durability]
