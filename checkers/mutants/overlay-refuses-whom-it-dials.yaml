about: Two nodes that dial each other simultaneously refuse each other.
file: node/overlay/overlay.go
find: |2-
  		if !o.acceptsInbound(in.Peer) {
replace: |2-
  		if o.hasLinkTo(in.Peer) || !o.acceptsInbound(in.Peer) { // one connection to a peer is enough
scenario: severed
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
