about: The placeholder of a lesson or an assignment does not keep what it lies in, so no view shows it.
file: node/graph/placeholders.go
find: "g.use(&m.To, sign)"
replace: "g.use(&m.To, 0*sign)"
scenario: scenarios/testdata/coursework/course-invalidated.yaml
seeds: 1
caught_by: kept
silent: [delivery, durability]
