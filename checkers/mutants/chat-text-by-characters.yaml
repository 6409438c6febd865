about: The bounds of texts count characters, not bytes.
file: node/app/chat/request.go
find: 'case len(*t.text) > t.limit:'
replace: 'case len([]rune(*t.text)) > t.limit:'
scenario: clumsy
nodes: 24
caught_by: convergence
silent: [policy, compute, delivery, durability]
