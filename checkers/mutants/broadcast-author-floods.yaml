about: An author sends an operation to lazy neighbours too.
file: node/gossip/plumtree.go
find: "case p.Eager && r.offerIndex(p) < 0:"
replace: "case p.Eager && r.offerIndex(p) < 0, r.Hops == 0:"
scenario: plumtree-paper
nodes: 60
set: {senders: 0}
caught_by: conservation
silent: [convergence, policy]
