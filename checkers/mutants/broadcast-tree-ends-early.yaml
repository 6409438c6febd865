about: Once the tree has formed, an operation is only announced from its second hop on.
file: node/gossip/plumtree.go
find: "p.Eager && r.offerIndex(p) < 0:"
replace: "p.Eager && r.offerIndex(p) < 0 && (r.Hops < 2 || r.Entry.Index < 4):"
scenario: plumtree-paper
nodes: 60
caught_by: conservation
silent: [convergence, policy]
