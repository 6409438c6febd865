about: A grade and its feedback are encrypted for the grader instead of the learner.
file: node/internal/apps/learn/teachers.go
find: "op.ScopeOfCoursework(s.Creator(about), teacherOf(s, assignment))"
replace: "op.ScopeOfCoursework(s.Me, teacherOf(s, assignment))"
scenario: scenarios/testdata/coursework/exam-answers.yaml
seeds: 1
caught_by: kept
silent: [delivery, durability]
