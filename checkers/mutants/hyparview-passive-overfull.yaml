about: "A passive view takes one more than it may."
file: node/overlay/view.go
find: "len(v.passive) < v.cfg"
replace: "len(v.passive) <= v.cfg"
scenario: flash-crowd
nodes: 60
caught_by: overlay
silent: [policy, compute]
