about: The results of private tasks in a sealed space travel unencrypted.
file: node/internal/tasks/sealing.go
find: "messageType != msgDecline &&"
replace: "messageType != msgDecline && messageType != msgResult &&"
scenario: sealed-tasks
caught_by: confidentiality
property: confidentiality/no-leak-in-output
silent: [policy, agreement, durability]
