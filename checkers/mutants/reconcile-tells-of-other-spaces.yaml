about: An anchor is told the frontiers of all spaces, also of those that it does not hold.
file: node/gossip/reconciler.go
find: "l.Open(space) && r.g.overlay.Pinned(l)"
replace: "l.Version != 0 && r.g.overlay.Pinned(l)"
scenario: many-circles
nodes: 40
caught_by: reconciliation
silent: [policy]
