about: An operation is durable with one receipt less than required.
file: node/replica/replica.go
find: |-
  if len(p.from) < r.cfg.Receipts {
replace: |-
  if len(p.from)+1 < r.cfg.Receipts {
scenario: calm-day
nodes: 20
caught_by: durability
silent: [policy, compute, delivery, convergence]
