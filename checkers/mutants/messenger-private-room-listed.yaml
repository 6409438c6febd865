about: The list of rooms includes the private rooms of other users.
file: node/internal/apps/messenger/views.go
find: '} else if r.kind != private {'
replace: '} else if r.kind != "" {'
scenario: messenger-day
caught_by: convergence
property: convergence/room-privacy
silent: [policy, agreement, delivery, durability]
