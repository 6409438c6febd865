about: A node that knows its quota gives no receipts, however much room it has.
file: node/journal/budget.go
find: "if need <= j.budget.sharedRoom(out) {"
replace: "if need <= 0 {"
scenario: browser-quota
caught_by: durability
property: durability/budget-used
silent: [policy, convergence]
