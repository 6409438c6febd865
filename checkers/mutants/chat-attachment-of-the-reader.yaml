about: A message shows the attachments of the user who looks at it, instead of its author's.
file: node/internal/apps/chat/cards.go
find: if s.Creator(e) == m.author {
replace: if s.Creator(e) == s.Me {
scenario: inbox-day
caught_by: convergence
property: convergence/chat-attachment-author
silent: [policy, delivery, durability]
