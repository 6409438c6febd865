about: A view remembers every peer that fell silent.
file: node/overlay/neighbour_search.go
find: "v.lost[max(0, len(v.lost)+1-maxLost):]"
replace: "v.lost"
scenario: nat-hell
nodes: 40
caught_by: bounds
silent: [policy, compute]
