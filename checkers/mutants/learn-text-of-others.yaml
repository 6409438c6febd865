about: A lesson's text is what other users than its teacher have linked to it.
file: node/internal/apps/learn/views.go
find: '!isByTeacher(s, reference, lesson)'
replace: 'isByTeacher(s, reference, lesson)'
scenario: learn-day
nodes: 16
caught_by: convergence
property: convergence/learn-views
silent: [policy, agreement, delivery, durability]
