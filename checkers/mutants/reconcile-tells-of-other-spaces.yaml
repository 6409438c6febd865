about: An anchor is sent the frontiers of all spaces, including those that it does not replicate.
file: node/gossip/reconciler.go
find: "l.Open(space) && r.g.overlay.Pinned(l)"
replace: "l.Version != 0 && r.g.overlay.Pinned(l)"
scenario: many-circles
nodes: 40
caught_by: reconciliation
silent: [policy]
