about: A quorum read that has found operations answers that the result is unknown.
file: node/internal/api/remoteapi/beacons.go
find: "h.Show(r.ID, map[string]any{\"ops\": ids})"
replace: "h.Show(r.ID, map[string]any{\"ops\": ids, \"unknown\": len(ids) > 1})"
scenario: beacon-loss
nodes: 30
caught_by: availability
property: availability/quorum-serves
silent: [policy, agreement, durability]
