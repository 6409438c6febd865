# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/replica/replica.go
find: |-
  r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] != p })
replace: |-
  r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] == p })
about: "What waits for receipts is forgotten instead of what has them."
scenario: halved
caught_by: durability
silent: [convergence, policy]
