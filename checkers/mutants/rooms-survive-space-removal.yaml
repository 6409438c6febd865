about: A user who is removed from the space and let in again is back in its rooms.
file: node/rights/groups.go
find: if r.kind != kindRevoke || r.keeps != None {
replace: if r.kind != kindRevoke || r.keeps != Owner {
scenario: turnover
seeds: 1
caught_by: secret
property: secret/not-readable
silent: [compute, delivery]
