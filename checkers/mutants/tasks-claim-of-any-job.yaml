about: A requester takes a worker's claim about another job as its result.
file: node/internal/tasks/attempt.go
find: "c.Job != a.job ||"
replace: "c.Job.Steps != a.job.Steps ||"
scenario: bisection
opens_to: staller
caught_by: compute
property: compute/task-signed-support
silent: [policy, convergence, delivery, durability]
