about: What an agent posts is retracted although all its sources are there.
file: node/graph/derived.go
find: "sign > 0 && len(g.retractions(o)) > 0"
replace: "sign > 0"
scenario: scenarios/testdata/derived/summary-stays.yaml
seeds: 1
caught_by: kept
silent: [delivery, durability]
