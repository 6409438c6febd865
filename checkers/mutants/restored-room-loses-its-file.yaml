about: A room that is restored offline, in time, comes back without its files.
file: node/internal/apps/messenger/files.go
find: "if !d.PublishAgain(file, f.hash[:]) {"
replace: "if f.size > 0 || !d.PublishAgain(file, f.hash[:]) {"
scenario: scenarios/testdata/trash/room-restored-offline.yaml
seeds: 1
caught_by: convergence
property: convergence/file-retained
says: restored that in time
silent: [policy, delivery]
