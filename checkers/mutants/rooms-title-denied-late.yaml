about: A policy does not see a room that is being committed, so it denies the room for its title.
file: node/sealed_policies.go
find: ', Pending: n.pending(l)}'
replace: '}'
scenario: scenarios/testdata/rooms/title-under-policy.yaml
seeds: 1
caught_by: steps
silent: [compute, delivery]
