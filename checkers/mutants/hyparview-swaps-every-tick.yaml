about: A node with a full active view replaces a neighbour at every tick.
file: node/overlay/membership.go
find: "v.remember()"
replace: "if v.remember(); v.full() { v.evict(v.victim(), out) }"
scenario: calm-day
nodes: 20
caught_by: overlay
property: overlay/stable-views
silent: [convergence, policy]
