about: The restorer of a channel keeps only what it can read.
file: node/internal/apps/trash/sweep.go
find: "restoredUnread(unread)"
replace: "restoredUnread(unread[:0])"
scenario: scenarios/testdata/trash/restored-room-is-erased.yaml
seeds: 1
caught_by: kept
silent: [policy, delivery]
