about: A reveal counts although it does not open its device's commitment.
file: node/compute/round_requester.go
find: "opens(&a, result.Op.Device, commitment) &&"
replace: "a.Task == t.id && commitment != nil &&"
scenario: commit-reveal
caught_by: compute
property: compute/binding-commitment
silent: [policy]
