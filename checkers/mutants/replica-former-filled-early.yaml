# Harmless on kernel 3, which gives operations of former lives their turn as receipts come (Refill).
about: The backlog from an earlier boot is refilled before durable operations are dropped, so the rest of it is never requested once writes stop.
file: node/replica/replica.go
find: |-
  r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] != p })
  	r.fill()
replace: |-
  r.fill()
  	r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] != p })
scenario: offline
nodes: 20
set: {kernel: 2}
caught_by: durability
silent: [policy, compute, convergence, delivery]
