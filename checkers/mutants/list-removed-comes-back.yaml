about: An item that somebody took out stays in the list.
file: node/crdt/list.go
find: "x.inserted && x.removals == 0 &&"
replace: "x.inserted &&"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
