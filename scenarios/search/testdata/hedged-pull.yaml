about: A node asks a second neighbour after 1.5 s without an operation. That is correct, but departs from reconciliation/one-pull-at-a-time.
file: node/gossip/reconcile_schedule.go
find: free := !s.busy() || s.turnHolder.suspect && !p.suspect
replace: |-
  free := !s.busy() || s.turnHolder.suspect && !p.suspect ||
    !p.suspect && s.turnHolder.pull.received == 0 && s.now >= s.turnHolder.pull.since+syncTimeout/2
scenario: partition-heal
nodes: 24
caught_by: reconciliation
silent: [convergence, delivery, durability]
