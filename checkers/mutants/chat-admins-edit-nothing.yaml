about: Admins cannot edit or delete what others wrote, as owners can.
file: node/app/chat/chat.go
find: s.Role < op.Admin && s.Authors.AuthorOf(v.Created) != s.Me
replace: s.Role <= op.Admin && s.Authors.AuthorOf(v.Created) != s.Me
scenario: chat-day
nodes: 30
caught_by: convergence
silent: [policy]
