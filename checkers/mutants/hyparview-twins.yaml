about: A peer that asks on a second link becomes a neighbour twice.
file: node/overlay/view.go
find: "existing != nil;"
replace: "existing != nil && !existing.usesViews;"
scenario: churn
nodes: 60
seeds: 6
caught_by: overlay
silent: [policy, compute]
