about: Receipts are first requested at the retry, so they arrive ten times later than necessary.
file: node/replica/replica.go
find: |-
  r.waiting = append(r.waiting, p)
  	r.ask(p, now, out)
replace: |-
  r.waiting = append(r.waiting, p)
  	p.askedAt = now
scenario: calm-day
nodes: 30
caught_by: delivery
silent: [policy, compute, convergence]
