about: A lesson's text is what other users than its teacher have linked to it.
file: node/internal/apps/learn/views.go
find: 's.Creator(reference) != s.Creator(lesson)'
replace: 's.Creator(reference) == s.Creator(lesson)'
scenario: learn-day
nodes: 16
caught_by: convergence
property: convergence/learn-views
silent: [policy, agreement, delivery, durability]
