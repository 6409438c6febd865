about: A node that refuses a peer keeps its own request to that peer, and accepts a slot that the peer has given up.
file: node/overlay/view.go
find: "v.takeRequest(l) // the Disconnect also cancels any slot that the peer is granting"
replace: "v.requestFor(l.Peer) // the Disconnect also cancels any slot that the peer is granting"
scenario: plumtree-paper
set: {fanout: "11"}
nodes: 60
seeds: 24
caught_by: overlay
silent: [policy, compute]
