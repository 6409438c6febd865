about: Admins get the keys of answers and grades.
file: node/rights/secrets/coursework.go
find: "== op.Owner"
replace: ">= op.Admin"
scenario: scenarios/testdata/coursework/owner-takes-over.yaml
seeds: 1
caught_by: assertions
silent: [delivery, durability]
