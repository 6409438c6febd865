about: A user leaves before its node has scheduled its last deletions.
file: node/erasure.go
find: "s != nil && isLeaving &&"
replace: "s != nil && !isLeaving &&"
scenario: scenarios/testdata/trash/deleted-then-left.yaml
seeds: 1
caught_by: gone
silent: [policy, delivery]
