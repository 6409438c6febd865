about: The last batch is sent only if it has more than one operation.
file: node/gossip/gossip.go
find: |-
  if len(g.ops) > 0 {
  		send(g.ops)
  	}
  }

  // Compare sends this node's heads to the neighbours whose turn it is. The node calls it once per period. It picks the
  // least recently served, because rotating by position could starve a neighbour while others come and go.
replace: |-
  if len(g.ops) > 1 {
  		send(g.ops)
  	}
  }

  // Compare sends this node's heads to the neighbours whose turn it is. The node calls it once per period. It picks the
  // least recently served, because rotating by position could starve a neighbour while others come and go.
scenario: calm-day
nodes: 20
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
