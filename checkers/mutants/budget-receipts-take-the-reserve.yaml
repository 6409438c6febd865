about: A node gives receipts until its quota is full, so its user finds no room.
file: node/journal/promises.go
find: "if pinFits && j.reserveAncestors(j.Log(e.Op.Space), e, out) {"
replace: "if pinFits || b.known() {"
scenario: browser-quota
caught_by: durability
property: durability/reserve-for-own-writes
silent: [policy, convergence]
