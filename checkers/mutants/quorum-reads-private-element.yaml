about: A quorum read of a private room's element shows no operations, though some are durable.
file: node/private_scopes.go
find: 'return creator.Op.Kind == op.Private || isPrivateRoom'
replace: 'return creator.Op.Kind == op.Sealed || isPrivateRoom'
scenario: checkers/mutants/scenarios/private-quorum-read.yaml
seeds: 1
caught_by: linearizability
property: linearizability/grow-only-set
silent: [policy, delivery, durability]
