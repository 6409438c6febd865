about: A quorum read of a private room's element shows no operations, though some are durable.
file: node/internal/api/remoteapi/beacons.go
find: 'known && creator.Op.Kind == op.Private {'
replace: 'known && creator.Op.Kind == op.Sealed {'
scenario: checkers/mutants/scenarios/private-quorum-read.yaml
seeds: 1
caught_by: linearizability
property: linearizability/grow-only-set
silent: [policy, delivery, durability]
