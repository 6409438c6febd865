about: An item that was moved is shown at each place that it ever had.
file: node/crdt/list.go
find: " && x.position.winner.writeRef == (writeRef{o, s.mutation}) {"
replace: " {"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
