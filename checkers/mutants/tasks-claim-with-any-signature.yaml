about: A requester takes a claim without verifying its signature.
file: node/internal/tasks/attempt.go
find: "!ts.signed(a.task.space, c)"
replace: "len(c.Sig) == 0"
scenario: bisection
opens_to: staller
caught_by: compute
property: compute/task-signed-support
silent: [policy, convergence, delivery, durability]
