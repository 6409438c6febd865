about: A summary tells 32 chains at most, so that answers to it fill with what its host has.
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
