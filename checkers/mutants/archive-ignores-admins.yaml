about: A channel that an admin has archived stays open.
file: node/internal/apps/chat/archive.go
find: ' || kit.Decode[bool](s, e, "by_admin")'
replace: ""
scenario: trash-day
nodes: 24
caught_by: convergence
silent: [compute, delivery]
