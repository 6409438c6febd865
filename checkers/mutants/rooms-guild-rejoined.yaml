about: A user whom the manager has removed from a guild room joins it again.
file: node/rights/group_members.go
find: if x.events[n].kind != ousting {
replace: if x.events[n].kind != founding {
scenario: scenarios/testdata/rooms/removed-rejoins-guild.yaml
seeds: 1
caught_by: convergence
property: convergence/messenger-requests
silent: [compute, delivery]
