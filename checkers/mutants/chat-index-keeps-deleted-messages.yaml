about: A deleted message stays in the index of a subscribed view.
file: node/internal/apps/chat/index.go
find: case kind == messageType || x.messages[e] != nil
replace: case kind == messageType
scenario: inbox-day
caught_by: convergence
property: convergence/chat-indexes
silent: [policy, delivery, durability]
