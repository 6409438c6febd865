about: In a space on beacons, an author that has lost its disk declines its own files.
file: node/internal/content/replication.go
find: "> 0 && !returned {"
replace: "> 0 {"
scenario: checkers/mutants/scenarios/beacon-and-author-lost.yaml
seeds: 1
caught_by: convergence
property: convergence/file-copies
silent: [policy, agreement, delivery, durability]
