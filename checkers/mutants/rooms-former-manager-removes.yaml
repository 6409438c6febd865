about: A manager who has left for good removes a member from a stale tab.
file: node/rights/group_verdicts.go
find: " && !at.hasFinalRemoval(e.author)"
replace: " && (e.removes() || !at.hasFinalRemoval(e.author))"
scenario: scenarios/testdata/rooms/stale-manager.yaml
seeds: 1
caught_by: convergence
silent: [compute, delivery]
