about: In a space without beacons nobody is asked to keep content, so it never becomes durable.
file: node/internal/content/replication.go
find: "return s.chooseNeighbours(it, it.Holders), true"
replace: "return nil, false"
scenario: checkers/mutants/scenarios/many-fetches.yaml
seeds: 1
caught_by: convergence
property: convergence/file-becomes-durable
silent: [policy, agreement, delivery]
