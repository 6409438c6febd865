about: A node keeps no link beside its views, which liars may fill.
file: node/overlay/anchor.go
find: "len(o.anchors) < maxAnchors"
replace: "len(o.anchors) > maxAnchors"
scenario: surrounded
seeds: 6
caught_by: overlay
silent: [policy, compute]
