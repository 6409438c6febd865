about: A course is complete only by the lessons that it has now.
file: node/internal/apps/learn/progress.go
find: "if graduated && !t.Complete {"
replace: "if graduated && t.Complete {"
scenario: scenarios/testdata/coursework/course-changes.yaml
seeds: 1
caught_by: convergence
property: convergence/learn-stays-finished
silent: [delivery, durability]
