about: Every member gets the keys of answers and feedback.
file: node/rights/secrets/coursework.go
find: v.roles[who] == op.Owner
replace: v.roles[who] >= op.Member
scenario: scenarios/testdata/coursework/exam-answers.yaml
seeds: 1
caught_by: secret
property: secret/not-readable
silent: [compute, delivery]
