about: Only a node without neighbours retries silent peers, so the sides of a long partition never reconnect.
file: node/overlay/neighbour_search.go
find: "len(v.lost) > 0 &&"
replace: "len(v.lost) > len(v.active) &&"
scenario: ocean-cable
nodes: 60
seeds: 4
caught_by: overlay
silent: [policy, compute]
