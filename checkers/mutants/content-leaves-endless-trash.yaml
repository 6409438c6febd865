about: Without checkpoints a deleted file goes after five minutes, although its message can be restored.
file: node/internal/content/retention.go
find: "if it.inTrash && !has"
replace: "if it.inTrash && s.Beacon && !has"
scenario: scenarios/testdata/trash/restored-without-file.yaml
seeds: 1
caught_by: convergence
property: convergence/file-retained
silent: [policy, delivery]
