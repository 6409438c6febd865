# Harmless on kernel 3, which gives operations of former lives their turn as receipts come (Refill).
about: Room for operations of a former life is made before those that are durable are dropped, so that beyond so many of them none is asked for once nobody writes.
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
