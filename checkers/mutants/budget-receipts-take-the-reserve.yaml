about: A node gives receipts until its quota is full, so its user finds no room.
file: node/journal/promises.go
find: "return pinFits && j.ancestorsFit(l, e, out)"
replace: "return pinFits || b.known()"
scenario: browser-quota
caught_by: durability
property: durability/reserve-for-own-writes
silent: [policy, convergence]
