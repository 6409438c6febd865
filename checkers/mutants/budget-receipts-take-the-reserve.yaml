about: A node gives receipts until its quota is full, so its user finds no room.
file: node/journal/budget.go
find: "if need <= j.budget.sharedRoom(out) {"
replace: "if need > 0 {"
scenario: browser-quota
caught_by: durability
property: durability/reserve-for-own-writes
silent: [policy, convergence]
