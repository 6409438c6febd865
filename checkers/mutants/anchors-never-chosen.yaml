about: A node keeps no link outside its views, which Byzantine nodes can fill.
file: node/overlay/anchor.go
find: "len(o.anchors) < maxAnchors"
replace: "len(o.anchors) > maxAnchors"
scenario: surrounded
seeds: 6
caught_by: overlay
silent: [policy, compute]
