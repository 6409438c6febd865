about: Who is asked for a receipt for what it wrote softly does not write it strictly.
file: node/receipts.go
find: |-
  n.replica.Asked(l, log.ID, e, n.out) {
  			n.journal.Secure(log, e)
replace: |-
  n.replica.Asked(l, log.ID, e, n.out) {
scenario: calm-day
nodes: 60
caught_by: durability
silent: [policy, compute, convergence]
