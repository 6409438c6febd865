about: Receipts are first requested at the retry, so they arrive ten times later than necessary.
file: node/replica/replica.go
find: r.askFirst(p, now, out)
replace: p.askedAt = now
scenario: calm-day
nodes: 30
caught_by: delivery
silent: [policy, compute, convergence]
