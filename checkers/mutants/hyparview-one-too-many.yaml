about: An active view counts as full only when it is one over its limit.
file: node/overlay/view.go
find: "len(v.active) >= v.maxActive"
replace: "len(v.active) > v.maxActive"
scenario: flash-crowd
nodes: 60
caught_by: overlay
silent: [policy, compute]
