about: An admin may change the course of another user.
file: node/internal/module/rule_check.go
find: "c.facts.AuthorRole() == op.Owner"
replace: "c.facts.AuthorRole() >= op.Admin"
scenario: scenarios/testdata/coursework/owner-takes-over.yaml
seeds: 1
caught_by: convergence
property: convergence/learn-requests
silent: [delivery, durability]
