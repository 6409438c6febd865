about: A requester waits an hour for a silent worker.
file: node/internal/tasks/attempt.go
find: "case ts.now.Mono >= a.expires:"
replace: "case ts.now.Mono >= a.expires+time.Hour:"
scenario: bisection
opens_to: staller
caught_by: compute
property: compute/task-justified-failure
silent: [policy, convergence, delivery, durability]
