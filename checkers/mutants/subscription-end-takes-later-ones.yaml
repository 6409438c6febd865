about: Ending a subscription also ends those that began after it, whose views then go stale.
file: node/subscriptions.go
find: "return s.request == request })"
replace: "return s.request >= request })"
scenario: trash-day
nodes: 24
caught_by: convergence
silent: [compute, delivery]
