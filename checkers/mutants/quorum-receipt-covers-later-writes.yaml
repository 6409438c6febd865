about: A beacon's answer counts for all the writes of a backlog that it was not sent, and not only for the ancestors of those that it names.
file: node/replica/quorum_chain.go
find: "|| r.vote(v.beacon).conn != 0 || !r.isImpliedBy(later) {"
replace: "|| r.vote(v.beacon).conn != 0 {"
scenario: scenarios/testdata/slow-links/backlog-to-beacons.yaml
caught_by: durability
says: never gave
silent: [policy]
