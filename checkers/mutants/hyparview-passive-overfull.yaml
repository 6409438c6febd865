about: A passive view exceeds its limit by one.
file: node/overlay/view.go
find: "len(v.passive) < v.cfg"
replace: "len(v.passive) <= v.cfg"
scenario: flash-crowd
nodes: 60
caught_by: overlay
silent: [policy, compute]
