about: How far a catch-up was answered is remembered by space alone, so that of several neighbours who catch up one is answered.
file: node/gossip/gossip.go
find: return a.conn == c && a.space == space })
replace: return a.space == space })
scenario: partition-heal
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
