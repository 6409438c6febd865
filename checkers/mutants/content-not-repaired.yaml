about: Beacons do not offer content to each other, so one that has lost its disk never gets it back.
file: node/internal/content/replication.go
find: "case s.Beacon && it.Pins&(own|promised) != 0:"
replace: "case s.Beacon && it.Pins&own != 0:"
scenario: checkers/mutants/scenarios/beacon-lost-without-author.yaml
seeds: 1
caught_by: convergence
property: convergence/file-copies
silent: [policy, agreement, delivery, durability]
