about: A node asks a second neighbour after 1.5 s without an operation. That is correct, but departs from reconciliation/one-pull-at-a-time.
file: node/gossip/reconcile_schedule.go
find: if len(s.claimants) > 0 && slices.ContainsFunc(s.partners, s.isAwaited) {
replace: |-
  if len(s.claimants) > 0 && s.busy() && s.turnHolder.pull.received == 0 && s.now >= s.turnHolder.pull.since+syncTimeout/2 {
    s.turnHolder = nil
  } else if len(s.claimants) > 0 && slices.ContainsFunc(s.partners, s.isAwaited) {
scenario: partition-heal
nodes: 24
caught_by: reconciliation
silent: [convergence, delivery, durability]
