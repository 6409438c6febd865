about: Links to anchors are kept, but nothing is sent on them.
file: node/gossip/reconciler.go
find: "l.Open(space) && r.g.overlay.Pinned(l)"
replace: "l.First(space) && r.g.overlay.Pinned(l)"
scenario: surrounded
seeds: 6
opens_to: withholder
caught_by: delivery
silent: [policy, compute]
