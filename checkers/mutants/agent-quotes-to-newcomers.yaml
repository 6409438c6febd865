about: An agent posts for all what it derived from history that is secret.
file: node/rights/secrets/newcomers.go
find: "len(v.lacking(v.validShares(e))) > 0"
replace: "len(v.lacking(v.validShares(e))) < 0"
scenario: scenarios/testdata/derived/newcomer.yaml
seeds: 1
caught_by: assertions
silent: [delivery, durability]
