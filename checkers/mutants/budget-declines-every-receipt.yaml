about: A node that knows its quota gives no receipts, however much room it has.
file: node/journal/promises.go
find: "<= b.sharedRoom(out)"
replace: "<= min(0, b.sharedRoom(out))"
scenario: browser-quota
caught_by: durability
property: durability/budget-used
silent: [policy, convergence]
