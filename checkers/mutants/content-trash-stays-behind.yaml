about: Deleted files do not follow a space to new beacons.
file: node/internal/content/retention.go
find: "return s.Beacon && it.inTrash &&"
replace: "return s.Beacon && it.inTrash && !it.released &&"
scenario: checkers/mutants/scenarios/trash-moves.yaml
seeds: 1
caught_by: convergence
property: convergence/file-retained
silent: [policy, delivery]
