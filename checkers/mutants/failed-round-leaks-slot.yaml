about: A write round that times out keeps its slot, so that after enough of them no write reaches the beacons.
file: node/replica/quorum_write.go
find: "r.failed = func() {\n\t\ts.writes--\n"
replace: "r.failed = func() {\n"
scenario: checkers/mutants/scenarios/failed-rounds.yaml
caught_by: durability
property: durability/eventual-durability
silent: [policy]
