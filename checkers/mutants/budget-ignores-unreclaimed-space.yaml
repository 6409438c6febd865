about: A node halves its reserve, and counts deleted space as free before the browser has reclaimed it.
file: node/journal/budget.go
find: "b.mark(reserveMark) - b.Usage - b.unconfirmed(out)"
replace: "b.mark(reserveMark+1) - b.live - b.unconfirmed(out)"
scenario: checkers/mutants/scenarios/receipts-up-to-the-reserve.yaml
caught_by: durability
property: durability/reserve-for-own-writes
silent: [policy, convergence]
