about: Catch-up responses are sent on the unreliable channel.
file: node/gossip/gossip.go
find: |2-
  	g.overlay.Send(l, step.Reliable, &wire.Push{Space: s.Space, Ops: g.ops}, out)
  }

  // unsent checks that a response has not been sent already, and records how far it goes. ok is false if it begins before
  // the end of the previous one.
replace: |2-
  	g.overlay.Send(l, step.Unreliable, &wire.Push{Space: s.Space, Ops: g.ops}, out)
  }

  // unsent checks that a response has not been sent already, and records how far it goes. ok is false if it begins before
  // the end of the previous one.
scenario: partition-heal
nodes: 24
set: {kernel: 2}
caught_by: delivery
silent: [convergence, policy, compute]
