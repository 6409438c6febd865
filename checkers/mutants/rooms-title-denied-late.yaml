about: A policy does not see a room that is being committed, so its title is denied after the room was signed.
file: node/sealed_policies.go
find: ', Pending: n.pending(l)}'
replace: '}'
scenario: scenarios/testdata/rooms/title-under-policy.yaml
seeds: 1
caught_by: convergence
property: convergence/no-write-on-denial
silent: [compute, delivery]
