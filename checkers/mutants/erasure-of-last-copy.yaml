about: A device drops the last copy of what it has restored offline in time.
file: node/erasure.go
find: "n.rewriteRestored(s, erased)"
replace: "n.rewriteRestored(s, nil)"
scenario: scenarios/testdata/trash/restored-offline-in-time.yaml
seeds: 1
caught_by: kept
silent: [policy, delivery]
