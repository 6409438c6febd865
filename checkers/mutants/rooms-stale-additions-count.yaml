about: A removed member's stale tab can add another member.
file: node/rights/groups.go
find: "\t\tsummary.kind = kindRecall\n"
replace: "\t\tsummary.kind, summary.keeps = kindRecall, Guest\n"
scenario: scenarios/testdata/rooms/room-reentry.yaml
seeds: 1
caught_by: convergence
silent: [compute, delivery]
