about: Receipts are asked for only when they would be asked for again, ten times later than they could be there.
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
