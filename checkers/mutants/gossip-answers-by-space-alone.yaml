about: Catch-up progress is tracked per space instead of per connection, so only one of several neighbours is answered.
file: node/gossip/gossip.go
find: return a.conn == c && a.space == space })
replace: return a.space == space })
scenario: partition-heal
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
