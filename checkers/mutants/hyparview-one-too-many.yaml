about: "An active view is full only when it has one more than it may."
file: node/overlay/view.go
find: "len(v.active) >= v.maxActive"
replace: "len(v.active) > v.maxActive"
scenario: flash-crowd
nodes: 60
caught_by: overlay
silent: [policy, compute]
