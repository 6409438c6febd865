about: A passive view takes every peer that walks name.
file: node/overlay/view.go
find: "len(v.passive) < v.cfg"
replace: "len(v.passive) < 64*v.cfg"
scenario: siege
nodes: 40
caught_by: bounds
silent: [policy, compute]
