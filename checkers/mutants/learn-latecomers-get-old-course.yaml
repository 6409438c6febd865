about: Work counts by every version of a course, also by those that its learner knew to be outdated.
file: node/internal/apps/learn/versions.go
find: "\t\t\treturn v\n"
replace: "\t\t\treturn all.first\n"
scenario: scenarios/testdata/coursework/course-changes.yaml
seeds: 1
caught_by: convergence
silent: [delivery, durability]
