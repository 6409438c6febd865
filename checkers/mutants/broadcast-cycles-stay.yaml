about: Duplicates of the leading operation prune nothing.
file: node/gossip/plumtree.go
find: "id == l.id && !l.stray"
replace: "id == l.id && l.stray"
scenario: plumtree-paper
nodes: 60
caught_by: conservation
silent: [convergence, policy]
