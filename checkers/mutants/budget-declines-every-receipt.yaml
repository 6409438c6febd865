about: A node that knows its quota gives no receipts, however much room it has.
file: node/journal/promises.go
find: "<= b.sharedRoom(out)"
replace: "<= 0"
scenario: browser-quota
caught_by: durability
property: durability/budget-used
silent: [policy, convergence]
