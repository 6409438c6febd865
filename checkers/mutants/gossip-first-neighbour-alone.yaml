about: Heads are always compared with the same neighbour.
file: node/gossip/gossip.go
find: |-
  g.Greet(next, out)
replace: |-
  g.Greet(g.overlay.Links()[0], out)
scenario: calm-day
nodes: 60
set: {kernel: 2, fanout: "1", gossip: "10s"}
caught_by: delivery
silent: [policy, compute, durability]
