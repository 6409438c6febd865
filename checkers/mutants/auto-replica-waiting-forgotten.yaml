# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/replica/replica.go
find: |-
  r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] != p })
replace: |-
  r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] == p })
about: Operations that still wait for receipts are dropped instead of those that have them.
scenario: halved
caught_by: durability
silent: [convergence, policy]
