about: One user's read marker marks messages as read for everyone.
file: node/internal/apps/chat/unread.go
find: s.TypeOf(e) == markerType && s.Creator(e) == s.Me
replace: s.TypeOf(e) == markerType
scenario: inbox-day
caught_by: convergence
property: convergence/chat-unread-exact
silent: [policy, delivery, durability]
