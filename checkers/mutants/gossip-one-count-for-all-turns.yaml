about: The turns in which neighbours are asked for missing causes are counted together with those in which heads are compared, so that some of them fall on the same neighbours again and again.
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
set: {kernel: 2}
caught_by: delivery
silent: [convergence, policy, compute, durability]
