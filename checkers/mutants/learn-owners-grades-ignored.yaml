about: Only the grades and parts of a course's creator count, so nobody can take it over.
file: node/internal/apps/learn/teachers.go
find: " || s.MadeByOwner(e)"
replace: ""
scenario: scenarios/testdata/coursework/owner-takes-over.yaml
seeds: 1
caught_by: convergence
silent: [delivery, durability]
