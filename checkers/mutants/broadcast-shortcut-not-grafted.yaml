about: Who finds a shorter way prunes the old link, and grafts it instead of the new one.
file: node/gossip/plumtree.go
find: "s.graft(t, best.Peer)"
replace: "s.graft(t, r.From)"
scenario: plumtree-paper
nodes: 60
set: {senders: 0}
caught_by: conservation
silent: [convergence, policy]
