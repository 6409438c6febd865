about: The storage view leaves out the space that is not reclaimed yet.
file: node/journal/budget.go
find: "Reclaiming: max(0, b.Usage-b.live)"
replace: "Reclaiming: 0"
scenario: browser-quota
caught_by: durability
property: durability/budget-view
silent: [policy, convergence]
