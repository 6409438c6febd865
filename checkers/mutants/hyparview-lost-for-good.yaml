about: "Silent peers are tried again only by who has no neighbour, so that the sides of a long partition stay apart."
file: node/overlay/neighbour_search.go
find: "len(v.lost) > 0 &&"
replace: "len(v.lost) > len(v.active) &&"
scenario: ocean-cable
nodes: 60
seeds: 4
caught_by: overlay
silent: [policy, compute]
