about: A requester takes any proof that an output is the last state under a worker's root, so a wrong output agrees with the right one.
file: node/internal/tasks/attempt.go
find: "c.Job.Steps > 0 && !c.proves(c.Job.Steps, c.Output, m.Proof) {"
replace: "c.Job.Steps > 0 && len(m.Proof) == 0 {"
scenario: tamperers
opens_to: tamperer
caught_by: compute
silent: [policy, convergence, delivery, durability]
property: compute/task-signed-support
