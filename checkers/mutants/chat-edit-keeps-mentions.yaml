about: The inbox ignores the mentions of an edit.
file: node/internal/apps/chat/index.go
find: 'if replaced {'
replace: 'if replaced && users == nil {'
scenario: checkers/mutants/scenarios/notifications.yaml
seeds: 1
caught_by: convergence
property: convergence/chat-edited-mentions
silent: [policy, delivery, durability]
