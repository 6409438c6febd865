about: A returning node asks every neighbour at once for everything that it missed.
file: node/gossip/gossip.go
find: "case s.space != log.ID, !same && (s.done || now >= s.since+maxSyncDuration):"
replace: "case s.space != log.ID, !same:"
scenario: long-offline
set: {kernel: 2}
caught_by: delivery
silent: [policy, convergence, durability]
