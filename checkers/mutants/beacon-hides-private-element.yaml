about: A beacon names nothing for a private element, so a reader that lacks its durable creation shows no operations.
file: node/replica/beacon.go
find: held && creator.Op.Kind == op.Private
replace: held && creator.Op.Kind == op.Sealed
scenario: checkers/mutants/scenarios/private-quorum-read-ahead.yaml
caught_by: linearizability
property: linearizability/grow-only-set
silent: [policy, delivery, durability]
