about: A node that finds a shorter path prunes the old link, then grafts it again instead of the new one.
file: node/gossip/plumtree.go
find: "s.graft(t, best.Peer)"
replace: "s.graft(t, r.From)"
scenario: plumtree-paper
nodes: 60
set: {senders: 0}
caught_by: conservation
silent: [convergence, policy]
