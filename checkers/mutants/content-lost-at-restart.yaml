about: A boot ignores the content on its disk, so a durable file is gone once its keepers have restarted.
file: node/internal/content/disk.go
find: "if strings.HasPrefix(r.Key, recordPrefix) {"
replace: "if strings.HasPrefix(r.Key, recordPrefix) && false {"
scenario: checkers/mutants/scenarios/restarted-beacons.yaml
seeds: 1
caught_by: convergence
property: convergence/file-kept
silent: [policy, agreement, delivery, durability]
