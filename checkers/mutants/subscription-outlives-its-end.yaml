about: A subscription that its client has ended still gets replies.
file: node/subscriptions.go
find: "return s.request == request })"
replace: "return false })"
scenario: trash-day
nodes: 24
caught_by: durability
says: whose subscription its client had ended
silent: [compute, delivery]
