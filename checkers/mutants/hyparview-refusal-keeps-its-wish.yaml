about: "A node that refuses a peer goes on wishing for it, and takes a place that the peer has given up."
file: node/overlay/view.go
find: "v.settle(l) // the peer"
replace: "v.wishFor(l.Peer) // the peer"
scenario: plumtree-paper
set: {fanout: "11"}
nodes: 60
seeds: 24
caught_by: overlay
silent: [policy, compute]
