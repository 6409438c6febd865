about: A summary lists at most 32 chains, so responses fill up with operations that the requester already has.
file: node/gossip/gossip.go
find: |-
  if n := len(tips); n >= wire.MaxChains {
replace: |-
  if n := len(tips); n > 32 {
    tips = tips[:32]
  }
  if n := len(tips); n >= wire.MaxChains {
scenario: partition-heal
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
