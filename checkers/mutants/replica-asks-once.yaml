about: If the first receipt requests go unanswered, no neighbour is asked again.
file: node/replica/replica.go
find: if now >= p.askedAt+r.cfg.Retry {
replace: if now < p.askedAt {
scenario: cramped
nodes: 60
caught_by: durability
silent: [policy, compute, delivery, convergence]
