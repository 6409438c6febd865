about: A late removal from a room invalidates its target's final messages.
file: node/rights/group_members.go
find: p.past.has(n) || e.height > p.height ||
replace: p.past.has(n) ||
scenario: scenarios/testdata/rooms/final-messages-stay.yaml
seeds: 1
caught_by: convergence
silent: [compute, delivery]
