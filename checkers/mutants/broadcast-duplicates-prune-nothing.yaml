about: A duplicate never prunes its link, so every cycle stays.
file: node/gossip/plumtree.go
find: "s.prune(t, p, e.ID)"
replace: "_ = p"
scenario: plumtree-paper
nodes: 60
caught_by: conservation
property: conservation/tree-acyclic
silent: [convergence, policy, delivery]
