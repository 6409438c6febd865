about: The rest of a batch is sent only if there is more than one.
file: node/gossip/gossip.go
find: |-
  if len(g.ops) > 0 {
  		send(g.ops)
  	}
  }

  // Compare
replace: |-
  if len(g.ops) > 1 {
  		send(g.ops)
  	}
  }

  // Compare
scenario: calm-day
nodes: 20
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
