about: A leave ends a user's part in a call, but does not enter the call's history.
file: node/internal/apps/messenger/calls.go
find: delete(latest, user)
replace: delete(latest, user); continue
scenario: messenger-day
caught_by: convergence
property: convergence/call-history
silent: [policy, agreement, delivery, durability]
