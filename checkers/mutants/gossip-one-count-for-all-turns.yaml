about: Requests for missing parents share a round-robin counter with head comparisons, so they keep going to the same neighbours.
file: node/gossip/gossip.go
find: |2-
  			t := g.roundRobinOf(log.ID)
  			t.repair++
  			l := links[t.repair%len(links)]
replace: |2-
  			g.turn++
  			l := links[int(g.turn)%len(links)]
scenario: all-at-once
nodes: 60
set: {kernel: 2, bandwidth: "off"}
caught_by: delivery
silent: [convergence, policy, compute, durability]
