about: Who gave no receipt at the first try is never asked again, nor is anybody else.
file: node/replica/replica.go
find: if now >= p.askedAt+r.cfg.Retry {
replace: if now < p.askedAt {
scenario: cramped
nodes: 60
caught_by: durability
silent: [policy, compute, delivery, convergence]
