about: Replicas let any member take another user's element out of the trash.
file: node/internal/module/rule_check.go
find: 'Who{Creator: true, Role: op.Admin}'
replace: 'Who{Anyone: true}'
scenario: trash-day
caught_by: policy
silent: [delivery, durability]
